name: healthy-pods
description: Requests of the shop fail or are slow, although all pods are ready.
base: online-shop.yaml

timeline:
  - { id: errors, cause: provider-fails, at: [2m, 3m], fault: chaos service fail --service payments --share 60% --status 503 }
  - { id: limit, cause: lower-limit, at: [2m, 3m], fault: chaos service rate-limit --service payments --to 8/s }
  - { id: calls, cause: more-calls, at: [2m, 3m], fault: chaos service release --service orders --version v2.2.0 --calls 8 --dependency payments }
  - { id: slow, cause: slow-provider, at: [2m, 3m], fault: chaos service slow --service reviews --factor 100 }
  - { id: dns, cause: name, at: [2m, 3m], fault: chaos service dns --name payments }
  - { benign: true, at: [185s, 200s], fault: chaos service release --service web --version v2.2.0 }

drill:
  level: 1
  title: Errors from healthy pods
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop, and for its
    database and hosts. The ingress passes requests to web, which calls catalog, auth, cart and orders.
    Teams deploy all day. Customers report errors or slow pages, but every pod is ready. Wait for the
    page, then find out who must act.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    A provider exports no metrics to you, so read those of its callers. The type of the error decides who
    must act: a 5xx status or a timeout is the vendor's, and a failed lookup is the network team's. A 429
    can be either side's, so compare the rate of calls with its earlier value before you open a ticket.
  stakeholders:
    - from: Developer
      kind: wrong-lead
      text: I would suspect the latest release of web. Shall we roll it back?
  causes:
    - name: provider-fails
      debrief: >
        The payment provider answered 503 to most calls. Nothing on your side could repair that, and
        retrying a payment can charge a customer twice. The vendor needed a ticket.
    - name: lower-limit
      debrief: >
        The payment provider had lowered its rate limit. The shop made as many calls as before, about one
        per checkout, so the vendor had to raise it again.
    - name: more-calls
      debrief: >
        Release v2.2.0 of orders called the payment provider up to eight times per checkout, and exceeded
        a limit that had not changed. The 429 responses came from the provider, but the repair was a
        rollback of orders.
    - name: slow-provider
      debrief: >
        The reviews provider took seconds to answer. Product pages do not need it, so they succeeded, but
        only after the timeout. A short `REVIEWS_TIMEOUT` on web restores them without the vendor: an
        optional call needs a timeout that the page can afford.
    - name: name
      debrief: >
        The name of the payment provider no longer resolved. Each pod failed once its cached address had
        expired. The provider itself was healthy, and the name servers belong to the network team.
