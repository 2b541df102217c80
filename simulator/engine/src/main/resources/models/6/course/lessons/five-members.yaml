name: five-members
description: Five etcd members under light load, for the lessons on elections and quorums.
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 5 }
    - { role: client }

workloads:
  - name: config
    target: consensus
    open: { rate: 1/s, sessions: 10 }
    keys: { count: 20 }
    mix: { write: 1 }
    start: 5s
