topology:
  nodes:
    - { role: etcd, count: 5 }
    - { role: client }
workloads:
  - name: config
    target: consensus
    start: 5s
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 200 }
    mix: { linearizable: 1, write: 1 }
