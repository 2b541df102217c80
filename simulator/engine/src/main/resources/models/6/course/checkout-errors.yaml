name: checkout-errors
description: Customers can browse the shop, but many cannot pay.
base: online-shop.yaml

timeline:
  - { cause: orders-release, at: [2m, 3m], fault: chaos service release --service orders --version v2.2.0 --fail 70% }
  - { cause: orders-release, at: [2m, 4m], benign: true, fault: chaos service release --service mailer --version v2.2.0 }
  - { cause: stock-release, at: [2m, 3m], fault: chaos service release --service stock --version v2.2.0 --fail 70% }
  - { cause: stock-release, at: [2m, 4m], benign: true, fault: chaos service configure --service catalog --set LOG_FORMAT=json }
  - { cause: payments-timeout, at: [2m, 3m], fault: chaos service configure --service orders --set PAYMENTS_TIMEOUT=40ms }
  - { cause: payments-timeout, at: [2m, 4m], benign: true, fault: chaos service release --service catalog --version v2.2.0 }
  - { cause: rotated-key, at: [2m, 3m], fault: chaos kube break --object deployment/orders --with stale-secret }
  - { cause: rotated-key, at: [2m, 4m], benign: true, fault: chaos service configure --service web --set FEATURE_FLAGS=v2 }

drill:
  level: 1
  title: Checkouts fail
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop. The ingress
    passes requests to web, which calls catalog, auth, cart and orders. Teams deploy all day. Wait for
    the page, claim the cause for its workload, and restore the shop.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    Errors travel up a call chain, so every caller of a broken service looks broken. Follow the failing
    calls down to the last service that fails, read its log, and only then look for what has changed.
    The most recent deploy in the namespace is often unrelated.
  stakeholders:
    - from: Developer
      kind: wrong-lead
      text: The last time that checkouts failed, the payment provider had an outage. Should we escalate to them?
  causes:
    - name: orders-release
      debrief: >
        A release of orders threw an exception in most requests. Its pods passed their probes, so the
        rollout finished. The calls from orders were healthy, and only its own log had the exception.
        `kubectl rollout undo` restored the previous image.
    - name: stock-release
      debrief: >
        A release of stock threw an exception in most requests. The errors showed in web and orders too,
        but the log of orders only reported the 500 from stock. Rolling back stock ended all three.
    - name: payments-timeout
      debrief: >
        A new revision of orders set `PAYMENTS_TIMEOUT` to 40 ms, below the usual latency of the
        provider. The timeouts made the provider look slow, but they began with that revision. Removing
        the variable ended them.
    - name: rotated-key
      debrief: >
        The key of the payment provider was rotated, and the secret got the new one. Containers read
        their variables only when they start, so orders kept sending the old key and got 401. There was
        no revision to undo; `kubectl rollout restart` loaded the key.
