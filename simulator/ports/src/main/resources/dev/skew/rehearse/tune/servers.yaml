topology:
  nodes:
    - { role: service, service: api-gw, count: 3 }
    - { role: client }
services:
  graph:
    - { name: api-gw, concurrency: 100, work: { mean: 25ms, jitter: 5ms, distribution: normal } }
workloads:
  - name: shop
    target: services
    start: 5s
    open: { rate: 2/s, sessions: 40 }
    mix: { read: 1, write: 1 }
    requests: { timeout: 5s, retries: 1 }
clocks:
  default:
    ntp: { minPoll: 64s, maxPoll: 64s }
