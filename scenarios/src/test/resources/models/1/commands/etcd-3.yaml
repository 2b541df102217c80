name: small-etcd
duration: 90s
topology:
  nodes:
    - { role: etcd, count: 5 }
    - { role: client }
workloads:
  - name: config
    target: consensus
    open: { rate: 5/s, sessions: 5 }
    keys: { count: 10 }
    mix: { linearizable: 1, write: 1 }
    start: 3s
