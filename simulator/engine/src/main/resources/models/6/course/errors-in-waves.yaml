name: errors-in-waves
description: The shop fails for a while, recovers, and fails again.
base: online-shop.yaml

timeline:
  - { cause: tight-limit, at: [2m, 3m], fault: chaos kube break --object deployment/web --with memory-limit --amount 192Mi }
  - { cause: tight-limit, at: [2m, 4m], benign: true, fault: chaos service release --service mailer --version v2.2.0 }
  - { cause: auth-leak, at: [2m, 3m], fault: chaos service release --service auth --version v2.2.0 --leak-memory 512KiB }
  - { cause: auth-leak, at: [2m, 4m], benign: true, fault: chaos service configure --service catalog --set METRICS_INTERVAL=30s }
  - { cause: cart-liveness, at: [2m, 3m], fault: chaos kube break --object deployment/cart --with liveness-probe }
  - { cause: cart-liveness, at: [2m, 4m], benign: true, fault: chaos service release --service orders --version v2.2.0 }
  - { cause: stock-limit, at: [2m, 3m], fault: chaos kube break --object deployment/stock --with memory-limit --amount 96Mi }
  - { cause: stock-limit, at: [2m, 4m], benign: true, fault: chaos service release --service web --version v2.2.0 }

drill:
  level: 1
  title: Errors come and go
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop. The ingress
    passes requests to web, which calls catalog, auth, cart and orders. Teams deploy all day. Wait for
    the page, claim the cause for its workload, and restore the shop.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    A restart count says that containers die, and `kubectl describe pod` says why: read the last state
    and the events. They tell a failed liveness probe from `OOMKilled`, which has two causes: a limit
    that fell and a usage that rose. The revisions tell which. Deleting the pods only resets their back-off.
  stakeholders:
    - from: Network team
      kind: wrong-lead
      text: Errors that come and go often mean packet loss between the nodes. Could it be that?
  causes:
    - name: tight-limit
      debrief: >
        The memory limit of web was lowered to just above its idle usage. The new pods started, and were
        killed when several requests were in progress at once. Their last state was `OOMKilled`, and the
        image had not changed. The previous limit ended it.
    - name: auth-leak
      debrief: >
        A release of auth retained memory with each request, so its containers were `OOMKilled` at an
        unchanged limit. Their working set rose in a straight line after each start. A higher limit only
        delays the next kill; rolling back the release ended the leak.
    - name: cart-liveness
      debrief: >
        A revision of cart misspelled the path of its liveness probe. The pods became ready, so the
        rollout finished, and the kubelet then killed each healthy container after three failed probes.
        The events showed the 404.
    - name: stock-limit
      debrief: >
        The memory limit of stock was lowered below what it needs to start. Its strategy is `Recreate`,
        so the old pods were gone before the new ones were `OOMKilled`. The image had not changed, and
        the previous limit ended it.
