# A Tuesday morning, for rules that apply only in working hours.
start: 2026-01-06T10:00:00Z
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
hosts: { default: { cores: 32 } }
services:
  default:
    concurrency: ${30*rate}
    # A surge at the highest rate would need more CPUs than a machine can have.
    cpuShare: 0%
    work: { percentiles: { p50: 20ms, p99: 80ms } }
  defaultEdge: { timeout: 15s, retry: { attempts: 0 } }
  graph:
    - name: gateway
      work: 1ms
      concurrency: 100000
      ingress:
        host: example.com
        certificateExpiresIn: 90d
        routes: [{ path: /, to: web }]
        healthCheck: { interval: 5s, fall: 2, rise: 1 }
    - name: web
      endpoints:
        - name: GET /
          # No healthy request has one of these statuses, but a fault can cause each.
          statuses: { 400: 0%, 401: 0%, 403: 0%, 404: 0%, 405: 0%, 406: 0%, 408: 0%, 409: 0%, 413: 0%, 422: 0%, 423: 0%, 429: 0%, 501: 0%, 502: 0% }
          calls: [{ to: mysql, cachedIn: pages }]
        - { name: POST /, share: 30%, calls: [orders, mysql] }
      jobs: [{ name: export, every: 2m, work: 5s, calls: [mysql] }]
    - name: orders
      endpoints:
        - name: POST /
          statuses: { 400: 0%, 401: 0%, 403: 0%, 404: 0%, 429: 0%, 502: 0% }
          calls: [payments, { to: emails, optional: true }]
    - { name: mailer, work: 500us }
    - { name: pages, work: 1ms, cache: { hitRatio: 90%, keys: 2000 } }
    - { name: emails, work: 1ms, messageQueue: { consumer: mailer, maxDeliveries: 300 } }
    - { name: payments, external: { rateLimit: "${5*rate}/s" } }
    - { name: prober, probes: [{ url: "https://example.com" }] }
  edges:
    - { from: gateway, to: web, timeout: 60s }
    - { from: web, to: mysql, timeout: 3s, pool: { size: 10, wait: 2s } }
workloads:
  - name: shop
    target: services
    start: 5s
    # This system only has to produce symptoms, so their exact size is not worth simulating more.
    open: { rate: "${1*rate}/s", sample: 4/s, fullUpTo: 1/s, sessions: 40 }
    requests: { timeout: 65s }
