name: shop-pool
duration: 3m
topology:
  nodes:
    - { role: service, service: nginx, count: 2 }
    - { role: service, service: orders, count: 3 }
    - { role: service, service: billing, count: 2 }
    - { role: service, service: search, count: 2 }
    - { role: service, service: redis }
    - { role: postgres, count: 2 }
    - { role: client }
services:
  graph:
    - { name: nginx, ingress: { routes: [{ path: /, to: orders }] } }
    - { name: orders }
    - { name: billing }
    - { name: search }
    - { name: redis, cache: { hitRatio: 50% } }
  edges:
    - { from: orders, to: billing }
    - { from: orders, to: search }
    - { from: orders, to: postgres, pool: 10, cachedIn: redis }
workloads:
  - { name: web, target: services, open: { rate: 5/s } }
timeline:
  - { cause: config, at: [40s, 80s], fault: kubectl set env deployment/orders BILLING_TIMEOUT=1ms }
  - { cause: pool, at: [40s, 80s], fault: chaos service pool-leak --service orders --share 50% }
drill:
  title: Checkout fails
