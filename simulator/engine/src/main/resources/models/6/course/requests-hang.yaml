name: requests-hang
description: Some requests of the shop wait for a second or more, and then fail.
base: online-shop.yaml

timeline:
  - { id: release, cause: leaking-release, at: [2m, 150s], fault: chaos service release --service cart --version v2.2.0 --leak-connections 2% }
  - { benign: true, cause: leaking-release, at: [185s, 200s], fault: chaos service configure --service cart --set LOG_LEVEL=debug }
  - { id: cart, cause: cart-leak, at: [2m, 3m], fault: chaos service pool-leak --service cart --share 2% }
  - { id: stock, cause: stock-leak, at: [2m, 3m], fault: chaos service pool-leak --service stock --share 2% }
  - { id: rows, cause: open-transaction, at: [2m, 3m], fault: chaos postgres idle-transaction --rows 100% }
  - { id: plan, cause: bad-plan, at: [2m, 3m], fault: chaos postgres bad-plan --takes 1500ms }
  - { benign: true, at: [185s, 200s], fault: chaos service release --service web --version v2.2.0 }

drill:
  level: 1
  title: Requests hang, then fail
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop, and for its
    database and hosts. The ingress passes requests to web, which calls catalog, auth, cart and orders.
    Teams deploy all day. Some customers see a spinner and then an error. Wait for the page, then serve
    them again.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    A full pool is a symptom. Either calls hold their connections for longer, or the connections are never
    returned. `pg_stat_activity` tells these apart: with a leak, the database is idle while the pool has
    no free connection. A larger pool repairs neither: a leak empties it again, and a slow database
    only gets more work.
  stakeholders:
    - from: Platform team
      kind: wrong-lead
      text: Perhaps web has too few replicas for this traffic. Shall we scale it up?
  causes:
    - name: leaking-release
      debrief: >
        Release v2.2.0 of cart did not return some connections. The latest revision only changed the log
        level, so a plain `rollout undo` kept the leak, although its new pods worked for a moment. Compare
        the images of the revisions, and return to one from before the errors.
    - name: cart-leak
      debrief: >
        A rarely used code path of cart did not return its connections, and earlier
        revisions had it too. Only its developers could fix that. A restart or a rollback fills the pools
        again, but only until they have leaked again.
    - name: stock-leak
      debrief: >
        A rarely used code path of stock did not return its connections, so orders and web failed too.
        Earlier revisions had it too, and only its developers could fix it. A restart or a rollback
        helps only until the pools have leaked again.
    - name: open-transaction
      debrief: >
        A batch job had updated the rows of the shop and left its transaction open. Each write waited for
        its lock and held a connection meanwhile. The session ran no statement, so it took
        `pg_terminate_backend` to end it.
    - name: bad-plan
      debrief: >
        Stale statistics made each statement scan the table, so the pools of all services filled at once.
        The sessions were active and waited for no lock. `ANALYZE` on the primary restored the plan.
