name: products-time-out
description: Product pages of the shop fail, while checkout works.
base: online-shop.yaml

timeline:
  - { id: flush, cause: flushed, at: [2m, 3m], fault: chaos service flush --service cache }
  - { id: address, cause: wrong-address, at: [2m, 150s], fault: chaos service configure --service web --set CACHE_HOST=cache.staging --wrong address --dependency cache }
  - { id: selector, cause: no-endpoints, at: [2m, 3m], fault: chaos kube break --object deployment/cache --with wrong-selector }
  - { id: release, cause: slow-origin, at: [2m, 3m], fault: chaos service release --service catalog --version v2.2.0 --slow 20 }
  - { benign: true, at: [185s, 200s], fault: chaos service release --service web --version v2.2.0 }

drill:
  level: 1
  title: Product pages time out
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop, and for its
    database and hosts. The ingress passes requests to web, which calls catalog, auth, cart and orders.
    Teams deploy all day. Customers can pay but cannot browse. Wait for the page, then restore the product
    pages and lift any limit that you have set.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    The catalog is sized for the misses of a warm cache, so it saturates if the cache is empty, if callers
    cannot reach the cache, or if it becomes slower itself. Compare three figures with their earlier
    values: `cache_entries`, the rate of lookups, and the rate of calls to the catalog. Do not restart the
    cache, because that empties it.
  stakeholders:
    - from: Developer
      kind: wrong-lead
      text: Product pages call the reviews provider, which has been slow before. Could it be them again?
  causes:
    - name: flushed
      debrief: >
        The cache had been flushed. The misses queued at the catalog until every answer came after the
        caller's timeout, so nothing filled the cache and the outage sustained itself. More replicas of
        the catalog, or fewer admitted users, let the loads succeed again.
    - name: wrong-address
      debrief: >
        `CACHE_HOST` of web named the wrong server. A failed lookup is not an error for users, so web sent
        every read to the catalog. The cache was full and idle. A harmless release came after the change,
        so undoing only the latest revision kept it.
    - name: no-endpoints
      debrief: >
        The selector of the cache's Service matched no pod, as `kubectl get endpoints` showed. The pod was
        healthy and full, but web could not reach it and sent every read to the catalog.
    - name: slow-origin
      debrief: >
        A release made the catalog 20 times slower. The cache had its usual hit ratio, so only the misses
        failed, and their rate had not changed. Rolling back the catalog ended it.
