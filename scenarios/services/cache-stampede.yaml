name: cache-stampede
teaches: "an origin that is sized for a warm cache cannot refill a cold one until load is shed"
description: >
  The catalog can answer 100 requests/s, and the cache spares it 95% of 400. After a flush, its
  queue is so long that every answer comes too late, so nothing fills the cache. With 15% of
  the users admitted, the queue drains and the cache fills, and then it can serve them all.
duration: 9m

topology:
  nodes:
    - { role: service, service: web, count: 2 }
    - { role: service, service: cache }
    - { role: service, service: catalog }
    - { role: client }

# Each worker of the catalog has a CPU.
hosts: { byNode: { catalog-0: { cores: 16 } } }

services:
  graph:
    - name: web
      concurrency: 500
      endpoints: [{ name: GET /products, calls: [{ to: catalog, cachedIn: cache }] }]
    - { name: cache, cache: { hitRatio: 95%, keys: 4000 } }
    - { name: catalog, concurrency: 10, queue: 500, work: 100ms }
  edges:
    - { from: web, to: catalog, timeout: 1s, retry: { attempts: 0 } }

workloads:
  - name: users
    target: services
    start: 5s
    open: { rate: 400/s, sample: 20/s, sessions: 100 }
    requests: { timeout: 5s }

timeline:
  - { at: 1m, fault: chaos service flush --service cache }
  - { at: 4m30s, for: 3m, fault: chaos service admit --share 15% }

expect:
  - { measure: request-success, comparator: at-least, value: 99%, end: 1m }
  - { measure: request-success, comparator: at-most, value: 15%, start: 1m30s, end: 4m30s }
  - { metric: cache_entries, comparator: at-most, value: 600, end: 4m30s, comment: the cache stays cold }
  - { metric: 'app_workers_busy{instance="catalog-0:8080"}', comparator: equal, value: 10, end: 4m30s }
  - { alert: CacheHitRatioDropped, start: 1m, end: 4m30s }
  - { alert: ErrorBudgetBurn, start: 1m, end: 4m30s }
  - { metric: cache_entries, comparator: at-least, value: 3500, end: 7m30s }
  - { measure: request-success, comparator: at-least, value: 99%, start: 7m40s }
  - { metric: app_requests_queued, comparator: at-most, value: 5, start: 8m50s }
