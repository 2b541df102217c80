topology:
  nodes:
    - { role: etcd, count: 5 }
    - { role: client }
# Heartbeats dominate the cost of a run; etcd's default interval is 100ms.
consensus:
  heartbeat: 200ms
  preVote: true
  backend: { quota: 256MiB, initialData: 110MiB }
workloads:
  - name: config
    target: consensus
    start: 5s
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 200 }
    mix: { linearizable: 1, write: 1 }
