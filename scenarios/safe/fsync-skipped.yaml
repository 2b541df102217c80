name: fsync-skipped-safe
teaches: "writes synced before acknowledgment survive a power failure"
description: >
  Writes synced before acknowledgment survive a power failure. The faults are the same as in
  unsafe/fsync-skipped.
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
  - { measure: leaderless-time, comparator: at-least, value: 2s, comment: the crashes take effect }
  - invariant: acknowledged-writes
  - invariant: linearizability
  - invariant: one-leader-per-term
