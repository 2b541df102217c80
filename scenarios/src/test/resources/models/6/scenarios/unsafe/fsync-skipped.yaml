name: fsync-skipped
teaches: "acknowledging before fsync loses writes in a power failure in some seeds"
description: >
  Skipping fsync loses acknowledged writes in a power failure. Members acknowledge entries before
  they reach the disk. All lose power at once, and the cluster restarts without the last seconds of
  writes.
start: 2026-11-01T09:00:00Z
duration: 90s

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

consensus:
  unsafe: { fsyncSkipped: true }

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
    verdict: violated
    in: some-seed
    comment: acknowledged but never persisted
  # Losing persisted state can violate any of the other invariants.
  - { invariant: linearizability, verdict: open }
  - { invariant: one-leader-per-term, verdict: open }
  - { invariant: log-matching, verdict: open }
  - { invariant: committed-agreement, verdict: open }
  - { invariant: commit-monotone, verdict: open }
  - { invariant: leader-completeness, verdict: open }
