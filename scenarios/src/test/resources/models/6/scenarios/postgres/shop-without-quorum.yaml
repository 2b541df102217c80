name: shop-without-quorum
teaches: "without a quorum in etcd, Patroni makes a healthy database read-only"
description: >
  The web shop on PostgreSQL. Two of three etcd members fail. The primary cannot renew its leader
  key and demotes itself, so every checkout fails while the catalog still works.
duration: 10m
history: 2d

topology:
  nodes:
    - { role: service, service: ingress, count: 2 }
    - { role: service, service: web, count: 3 }
    - { role: service, service: orders, count: 2 }
    - { role: service, service: mailer }
    - { role: service, service: cache }
    - { role: service, service: emails }
    - { role: service, service: payments }
    - { role: service, service: blackbox }
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }

services:
  default: { work: { percentiles: { p50: 5ms, p99: 40ms } } }
  graph:
    - name: ingress
      ingress: { host: shop.example.com, certificateExpiresIn: 60d, routes: [{ path: /, to: web }] }
    - name: web
      errors: 0.02%
      endpoints:
        - { name: GET /products, statuses: { 304: 10%, 404: 1% }, calls: [{ to: postgres, cachedIn: cache }] }
        - { name: POST /checkout, share: 20%, calls: [{ to: orders, endpoint: POST /orders }] }
    - name: orders
      endpoints: [{ name: POST /orders, calls: [payments, postgres, { to: emails, optional: true }] }]
      jobs: [{ name: export, every: 5m, work: 20s, calls: [postgres] }]
    - { name: mailer, work: 50ms }
    - { name: cache, cache: { hitRatio: 95%, keys: 1000 } }
    - { name: emails, messageQueue: { consumer: mailer, partitions: 2 } }
    - { name: payments, work: { percentiles: { p50: 80ms, p99: 300ms } }, external: { rateLimit: 20/s } }
    - { name: blackbox, probes: [{ url: "https://shop.example.com/products" }] }
  edges:
    - { from: web, to: orders, timeout: 3s, retry: { attempts: 0 } }
    - { from: web, to: postgres, pool: { size: 10, wait: 2s } }
    - { from: orders, to: postgres, pool: { size: 10, wait: 2s } }

workloads:
  - { name: users, target: services, start: 5s, open: { rate: 20/s }, requests: { timeout: 10s } }

timeline:
  - { at: 2m, for: 6m, fault: chaos node crash --nodes majority --role etcd }

expect:
  - { event: postgres-demoted, comparator: equal, value: 1, start: 2m, end: 2m25s }
  - { measure: request-success, comparator: at-most, value: 85%, start: 2m30s, end: 8m }
  - { alert: ErrorBudgetBurn, comparator: equal, value: 0, end: 2m }
  - { alert: ErrorBudgetBurn, start: 2m, end: 8m }
  - { alert: PostgresNoPrimary }
  - { alert: ProbeFailing, comparator: equal, value: 0, comment: the probe only reads }
  - { measure: request-success, comparator: at-least, value: 99.8%, start: 8m30s }
