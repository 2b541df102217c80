topology:
  nodes:
    - { role: service, service: gateway, count: 2 }
    - { role: service, service: web, count: 2 }
    - { role: service, service: orders }
    - { role: service, service: mailer }
    - { role: service, service: pages }
    - { role: service, service: emails }
    - { role: service, service: payments }
    - { role: service, service: prober }
    - { role: mysql, count: 2 }
    - { role: client }
services:
  default: { work: { percentiles: { p50: 20ms, p99: 80ms } } }
  defaultEdge: { timeout: 3s, retry: { attempts: 0 } }
  graph:
    - name: gateway
      work: 1ms
      ingress:
        host: example.com
        certificateExpiresIn: 90d
        routes: [{ path: /, to: web }]
        healthCheck: { interval: 5s, fall: 2, rise: 1 }
    - name: web
      endpoints:
        - { name: GET /, statuses: { 404: 1% }, calls: [{ to: mysql, cachedIn: pages }] }
        - { name: POST /, share: 30%, calls: [orders, mysql] }
      jobs: [{ name: export, every: 2m, work: 5s, calls: [mysql] }]
    - name: orders
      endpoints: [{ name: POST /, calls: [payments, { to: emails, optional: true }] }]
    - { name: mailer }
    - { name: pages, work: 1ms, cache: { hitRatio: 90%, keys: 2000 } }
    - { name: emails, work: 1ms, messageQueue: { consumer: mailer, maxDeliveries: 300 } }
    - { name: payments, external: { rateLimit: 20/s } }
    - { name: prober, probes: [{ url: "https://example.com" }] }
  edges:
    - { from: web, to: mysql, pool: { size: 10, wait: 2s } }
workloads:
  - { name: shop, target: services, start: 5s, open: { rate: 4/s, sessions: 40 }, requests: { timeout: 15s } }
