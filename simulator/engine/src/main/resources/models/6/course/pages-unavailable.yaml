name: pages-unavailable
description: Some pages of the shop fail on every request.
base: online-shop.yaml

timeline:
  - { cause: cart-readiness, at: [2m, 3m], fault: chaos kube break --object deployment/cart --with readiness-probe }
  - { cause: cart-readiness, at: [2m, 4m], benign: true, fault: chaos service release --service orders --version v2.2.0 }
  - { cause: auth-liveness, at: [2m, 3m], fault: chaos kube break --object deployment/auth --with liveness-probe }
  - { cause: auth-liveness, at: [2m, 4m], benign: true, fault: chaos service release --service web --version v2.2.0 }
  - { cause: stock-variable, at: [2m, 3m], fault: chaos kube break --object deployment/stock --with missing-key }
  - { cause: stock-variable, at: [2m, 4m], benign: true, fault: chaos service release --service mailer --version v2.2.0 }
  - { cause: deleted-orders, at: [2m, 3m], fault: chaos kube break --object deployment/orders --with deletion }
  - { cause: deleted-orders, at: [2m, 4m], benign: true, fault: chaos service configure --service auth --set TZ=UTC }

drill:
  level: 1
  title: Part of the shop is down
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop. The ingress
    passes requests to web, which calls catalog, auth, cart and orders. Teams deploy all day. Wait for
    the page, claim the cause for its workload, and restore the shop.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    A Service routes only to ready pods. When a caller finds no upstream, look at the READY and STATUS
    columns of the callee, and then at its events. A rolling update stops at a pod that is not ready;
    `Recreate` has already removed the old ones, and a liveness probe fails too late to stop either.
  stakeholders:
    - from: Database team
      kind: wrong-lead
      text: Some pages need PostgreSQL and others do not. Could its primary be down?
  causes:
    - name: cart-readiness
      debrief: >
        A revision of cart misspelled the path of its readiness probe. The containers ran and never
        restarted, but no pod became ready, so the Service had no endpoints. The events showed the 404
        of the probe.
    - name: auth-liveness
      debrief: >
        A revision of auth misspelled the path of its liveness probe. The rollout finished before the
        third failed probe, and the kubelet then restarted the containers with a growing back-off. Their
        logs had no error; the events showed the 404.
    - name: stock-variable
      debrief: >
        A revision of stock read a variable from a key that its secret did not have. The pods stayed in
        `CreateContainerConfigError`, and their events named the key. Without the value, the repair was
        to roll back.
    - name: deleted-orders
      debrief: >
        Someone deleted the deployment orders, so its Service had no endpoints. Its revisions were gone
        with it, and the repair was to apply its manifest from `~/manifests`.
