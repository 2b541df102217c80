name: many-keys
duration: 1d
topology:
  nodes:
    - { role: etcd, count: 3 }
    - { role: client }
workloads:
  - name: load
    target: consensus
    open: { rate: 1000/s, sessions: 100 }
    keys: { count: 1000000 }
    mix: { linearizable: 1, write: 1 }
