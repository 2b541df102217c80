name: overload
duration: 1d
topology:
  nodes:
    - { role: service, service: api, count: 2 }
    - { role: service, service: database }
    - { role: client }
workloads:
  - name: load
    target: services
    open: { rate: 1000/s, sessions: 100 }
    keys: { count: 100 }
    mix: { read: 1, write: 1 }
hosts: { default: { cores: 16 } }
services:
  default: { concurrency: 10, queue: 100000, work: 100ms }
  graph:
    - { name: api }
    - { name: database, stateful: true }
  edges:
    - { from: api, to: database }
