name: small-services
duration: 90s
topology:
  nodes:
    - { role: service, service: front }
    - { role: service, service: database }
    - { role: client }
services:
  defaultEdge:
    retry: { attempts: 2, base: 25ms, cap: 250ms }
  graph:
    - { name: front }
    - { name: database, concurrency: 2, work: 25ms, stateful: true }
  edges:
    - { from: front, to: database, timeout: 300ms }
workloads:
  - name: shop
    target: services
    open: { rate: 5/s, sessions: 10 }
    mix: { read: 1, write: 1 }
