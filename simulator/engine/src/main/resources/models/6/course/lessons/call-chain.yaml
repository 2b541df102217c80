name: call-chain
description: Three services that retry their calls, for the lesson on retry storms.
duration: 3m

topology:
  nodes:
    - { role: service, service: gateway }
    - { role: service, service: orders }
    - { role: service, service: database }
    - { role: client }

services:
  default: { concurrency: 1000, queue: 1000, work: 2ms }
  defaultEdge: { retry: { attempts: 2, base: 25ms, cap: 250ms } }
  graph:
    - { name: gateway }
    - { name: orders }
    # It can serve 25 requests per second, and normally gets 8.
    - { name: database, concurrency: 1, queue: 100, work: 40ms }
  edges:
    - { from: gateway, to: orders, timeout: 2s }
    - { from: orders, to: database, timeout: 500ms }

workloads:
  - name: users
    target: services
    open: { rate: 8/s, sessions: 100 }
    mix: { read: 1 }
    requests: { timeout: 10s, retries: 0 }
