name: checkouts-refused
description: Checkouts fail at once, and the other pages of the shop work.
base: online-shop.yaml

timeline:
  - { id: poison, cause: bad-message, at: [2m, 3m], fault: chaos service poison --service emails }
  - { id: release, cause: consumer-release, at: [2m, 3m], fault: chaos service release --service mailer --version v2.2.0 --fail 100% }
  - { id: provider, cause: provider, at: [2m, 3m], fault: chaos service fail --service smtp --status 503 }
  - { id: image, cause: no-consumer, at: [2m, 3m], fault: chaos kube break --object deployment/mailer --with deletion }
  - { benign: true, at: [185s, 200s], fault: chaos service release --service orders --version v2.2.0 }

drill:
  level: 1
  title: Checkouts are refused
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop, and for its
    database and hosts. The ingress passes requests to web, which calls catalog, auth, cart and orders.
    Teams deploy all day. Customers get an error as soon as they confirm an order. Wait for the page, then
    restore checkout without dropping any valid work.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    A queue hides a failing consumer until it is full. By then the cause is minutes old, unrelated deploys
    have followed it, and the errors appear at the publisher. `queuectl list` shows whether one partition is blocked
    or all of them, and whether deliveries fail or are not attempted. Skip a message only if the others
    succeed. An alert on the age of the oldest message gives the earliest warning.
  stakeholders:
    - from: Developer
      kind: wrong-lead
      text: I would suspect the latest release of orders. Shall we roll it back?
  causes:
    - name: bad-message
      debrief: >
        The mailer failed on one message, which the queue delivered again without limit. Its partition
        grew until the whole queue was full, while the other partitions were empty. A restarted consumer
        gets the same message again. Skipping it released the rest, and `maxDeliveries` would have done so
        automatically.
    - name: consumer-release
      debrief: >
        Release v2.2.0 of the mailer failed on every message, so all partitions were blocked. The messages
        were valid, and the previous release processed them.
    - name: provider
      debrief: >
        The mail provider answered 503, as the log of the mailer showed. The messages were valid, and
        drained once the vendor had repaired its service.
    - name: no-consumer
      debrief: >
        The mailer's deployment had been deleted. All partitions grew, but no delivery failed because none
        was attempted. Applying its manifest from `~/manifests` restored it.
