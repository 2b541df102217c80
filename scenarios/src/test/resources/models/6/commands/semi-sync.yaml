name: semi-sync
duration: 70s
topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }
workloads:
  - { name: profiles, target: replicas, open: { rate: 5/s, sessions: 5 }, keys: { count: 10 }, mix: { one: 2, write: 1 } }
