name: slow-pages
description: The shop answers, but customers wait for it.
base: online-shop.yaml

timeline:
  - { cause: slow-auth, at: [2m, 3m], fault: chaos service release --service auth --version v2.2.0 --slow 60 }
  - { cause: slow-auth, at: [2m, 4m], benign: true, fault: chaos service release --service web --version v2.2.0 }
  - { cause: throttled-web, at: [2m, 3m], fault: chaos kube break --object deployment/web --with cpu-limit --amount 60m }
  - { cause: throttled-web, at: [2m, 4m], benign: true, fault: chaos service release --service mailer --version v2.2.0 }
  - { cause: throttled-orders, at: [2m, 3m], fault: chaos kube break --object deployment/orders --with cpu-limit --amount 15m }
  - { cause: throttled-orders, at: [2m, 4m], benign: true, fault: chaos service release --service auth --version v2.2.0 }
  - { cause: slow-web, at: [2m, 3m], fault: chaos service release --service web --version v2.2.0 --slow 60 }
  - { cause: slow-web, at: [2m, 4m], benign: true, fault: chaos service configure --service catalog --set LOG_LEVEL=info }

drill:
  level: 1
  title: The shop is slow
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop. The ingress
    passes requests to web, which calls catalog, auth, cart and orders. Teams deploy all day. Wait for
    the page, claim the cause for its workload, and restore the shop.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    Latency travels up a call chain as errors do. The service at fault is the last one that is slow
    while its own calls are fast. CPU throttling has two causes, a limit that fell and a usage that
    rose, and the revisions tell which. A saturated container may also restart, because its waiting
    requests fill its memory (`OOMKilled`) or its probes time out. Such restarts are a result too.
  stakeholders:
    - from: Database team
      kind: wrong-lead
      text: When the shop is slow, it is usually a bad query plan. Shall we start with PostgreSQL?
  causes:
    - name: slow-auth
      debrief: >
        A release of auth took many times as much CPU for each request. Its containers were throttled at
        an unchanged limit, which was a result and not the cause. Rolling back restored its latency.
    - name: throttled-web
      debrief: >
        The CPU limit of web was lowered below its usage, so its requests waited for the next scheduling
        period. `kubectl top` showed a low usage, and only the throttled periods showed the shortage.
        The previous limit ended it.
    - name: throttled-orders
      debrief: >
        The CPU limit of orders was lowered below its usage, so its requests queued until web gave up.
        Its image had not changed, and its own calls were healthy. The previous limit ended it.
    - name: slow-web
      debrief: >
        A release of web took many times as much CPU for each request, and its containers were throttled
        at an unchanged limit. More replicas would have served the users at many times the cost; rolling
        back removed the cause.
