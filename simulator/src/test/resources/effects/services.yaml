topology:
  nodes:
    - { role: service, service: gateway }
    - { role: service, service: web }
    - { role: service, service: ledger }
    - { role: service, service: pages }
    - { role: service, service: emails }
    - { role: service, service: mailer }
    - { role: service, service: payments }
    - { role: service, service: prober }
    - { role: mysql, count: 2 }
    - { role: client }
services:
  default: { work: 10ms, concurrency: 4 }
  dns: { ttl: 1s }
  defaultEdge: { timeout: 2s, idleTimeout: 0s, retry: { attempts: 0 } }
  graph:
    - name: gateway
      work: 10ms
      ingress: { host: example.com, certificateExpiresIn: 90d, routes: [{ path: /, to: web }] }
    - name: web
      endpoints:
        - { name: GET /, calls: [{ to: mysql, cachedIn: pages }] }
        - { name: POST /, calls: [ledger, payments, emails, mysql] }
    - { name: ledger, stateful: true, eventLoop: true, heap: 256MiB }
    - { name: pages, work: 10ms, maxMemory: 64MiB, cache: { hitRatio: 90%, keys: 200 } }
    - { name: emails, work: 10ms, maxMemory: 64MiB, messageQueue: { consumer: mailer } }
    - { name: mailer }
    - { name: payments, external: { rateLimit: 100/s } }
    - { name: prober, probes: [{ url: "https://example.com", interval: 2s }] }
  edges:
    - { from: web, to: mysql, pool: { size: 10, wait: 1s } }
# Only the work of a request can make a slow CPU show, except on the prober, which has none.
nodes: { default: { service: 1us }, byNode: { prober-0: { service: 1ms } } }
monitoring:
  scrape_interval: 2s
  scrape_timeout: 1s
  metrics: [{ preset: redis, services: [pages, emails] }]
workloads:
  - name: load
    target: services
    start: 4s
    open: { rate: 10/s, sessions: 20 }
