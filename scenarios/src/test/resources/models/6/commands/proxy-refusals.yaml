name: proxy-refusals
duration: 2m
topology:
  nodes:
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }
consensus: { tick: 500ms, heartbeat: 500ms, election: 2500ms }
workloads:
  - { name: orders, target: postgres, open: { rate: 3/s }, mix: { one: 1, write: 1 }, start: 15s }
postgres: { routing: proxy }
