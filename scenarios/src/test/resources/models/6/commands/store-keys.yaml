name: store-keys
duration: 1m
topology:
  nodes:
    - { role: store, count: 3 }
    - { role: client }
workloads:
  - { name: carts, target: store, open: { rate: 5/s, sessions: 5 }, keys: { count: 10 }, mix: { quorum: 1, write: 1 }, start: 3s }
