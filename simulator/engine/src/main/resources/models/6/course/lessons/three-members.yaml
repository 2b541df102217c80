name: three-members
description: Three etcd members under light load, for the lesson on finding a partition.
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

workloads:
  - name: config
    target: consensus
    open: { rate: 1/s, sessions: 10 }
    keys: { count: 20 }
    mix: { write: 1 }
    start: 5s
