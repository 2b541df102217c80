name: shop
teaches: "a bad release reaches users as errors on one endpoint, and a rollback ends it"
description: >
  A web shop behind an ingress, with a cache, MySQL, a payment provider and a queue for emails.
  A release of orders fails a third of the checkouts until it is rolled back.
duration: 15m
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
    - { role: mysql, count: 3 }
    - { role: client }

services:
  default: { work: { percentiles: { p50: 5ms, p99: 40ms } } }
  defaultEdge: { timeout: 1s }
  graph:
    - name: ingress
      ingress: { host: shop.example.com, certificateExpiresIn: 60d, routes: [{ path: /, to: web }] }
    - name: web
      runtime: spring-boot
      errors: 0.02%
      endpoints:
        - { name: GET /products, statuses: { 304: 10%, 404: 1% }, calls: [{ to: mysql, cachedIn: cache }] }
        - { name: POST /checkout, share: 20%, calls: [{ to: orders, endpoint: POST /orders }] }
    - name: orders
      runtime: go
      endpoints: [{ name: POST /orders, calls: [payments, mysql, { to: emails, optional: true }] }]
      jobs: [{ name: export, every: 5m, work: 20s, calls: [mysql] }]
    - { name: mailer, work: 50ms }
    - { name: cache, cache: { hitRatio: 95%, keys: 1000 } }
    - { name: emails, messageQueue: { consumer: mailer, partitions: 2 } }
    - { name: payments, work: { percentiles: { p50: 80ms, p99: 300ms } }, external: { rateLimit: 20/s } }
    - { name: blackbox, probes: [{ url: "https://shop.example.com/products" }] }
  edges:
    - { from: web, to: orders, timeout: 3s, retry: { attempts: 0 } }
    - { from: web, to: mysql, pool: { size: 10, wait: 2s } }
    - { from: orders, to: mysql, pool: { size: 10, wait: 2s } }

workloads:
  - { name: users, target: services, start: 5s, open: { rate: 20/s }, requests: { timeout: 10s } }

timeline:
  - { at: 3m, fault: chaos service release --service orders --version v2.2.0 --fail 33% }
  - { at: 11m, fault: chaos service rollback --service orders }

expect:
  - { measure: request-success, comparator: at-least, value: 99.8%, end: 3m }
  - { measure: request-success, comparator: at-most, value: 95%, start: 3m, end: 11m }
  - { measure: request-success, comparator: at-least, value: 99.8%, start: 11m5s }
  - { alert: ServiceErrorBudgetBurn, comparator: equal, value: 0, end: 3m }
  - { alert: ServiceErrorBudgetBurn, start: 3m, end: 7m, comment: a warning names orders }
  - { alert: ErrorBudgetBurn, start: 8m, end: 11m30s, comment: 7% of all requests fail }
  - { alert: LatencyBudgetBurn, comparator: equal, value: 0 }
  - { alert: ProbeFailing, comparator: equal, value: 0, comment: the probe requests only /products }
