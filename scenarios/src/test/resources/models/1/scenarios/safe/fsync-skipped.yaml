name: fsync-skipped-safe
teaches: "what is synced before it is acknowledged outlives a power failure"
description: >
  The same failure of power with nodes that wait for their disks: whatever was acknowledged is there
  when the power is back.
start: 2026-11-01T09:00:00Z
duration: 90s

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

workloads:
  - name: config
    target: consensus
    open: { rate: 50/s, sessions: 20 }
    keys: { count: 20000 }
    mix: { linearizable: 30, write: 70 }
    requests: { timeout: 3s }
    stop: 75s

timeline:
  - at: [20s, 30s]
    fault: chaos node crash --nodes all --kind power --duration 2s
  - at: [45s, 55s]
    fault: chaos node crash --nodes majority --kind torn --duration 2s

expect:
  - invariant: acknowledged-writes
  - invariant: linearizability
  - invariant: one-leader-per-term
