name: pre-vote
duration: 1m
topology:
  nodes:
    - { role: etcd, count: 3 }
    - { role: client }
workloads:
  - { name: config, target: consensus, open: { rate: 3/s, sessions: 5 }, keys: { count: 10 }, mix: { linearizable: 1, write: 1 }, start: 3s }
