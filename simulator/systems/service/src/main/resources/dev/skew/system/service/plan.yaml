topology:
  nodes:
    - { role: service, service: api-gw, count: 2 }
    - { role: service, service: svc-order, count: 2 }
    - { role: service, service: database, count: 2 }
    - { role: client }
services:
  default: { concurrency: 100, queue: 100, work: 2ms }
  defaultEdge:
    retry: { attempts: 2, base: 25ms, cap: 250ms }
    breaker: { window: 20, minimumCalls: 10, failures: 50%, open: 5s, trials: 5 }
  graph:
    - { name: api-gw }
    - { name: svc-order }
    - { name: database, work: { mean: 25ms, jitter: 5ms, distribution: normal } }
  edges:
    - { from: api-gw, to: svc-order, timeout: 7s }
    - { from: svc-order, to: database, timeout: 3s }
workloads:
  - name: shop
    target: services
    start: 5s
    open: { rate: 2/s, sessions: 40 }
    mix: { read: 1, write: 1 }
    requests: { timeout: 15s }
