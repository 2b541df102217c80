name: lease-reads-under-drift-safe
teaches: "without lease-based reads, a slow clock causes no stale reads"
description: >
  Quorum-confirmed reads stay linearizable under clock drift. The faults are the same as in
  unsafe/lease-reads-under-drift, but the old leader cannot confirm its leadership and serves no
  stale reads.
start: 2026-11-01T09:00:00Z
duration: 100s

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

clocks:
  default:
    ntp: { enabled: false }

workloads:
  - name: config
    target: consensus
    open: { rate: 200/s, sessions: 100 }
    keys: { count: 60 }
    mix: { linearizable: 60, write: 40 }
    requests: { timeout: 1s }
    stop: 90s

timeline:
  # The leader's clock runs at 60% speed, which extends its lease.
  - at: 10s
    every: 30s
    until: 70s
    fault: chaos time drift --rate -400000ppm --nodes leader --duration 18s
  - at: [14s, 16s]
    every: 30s
    until: 76s
    fault: chaos network partition --nodes leader --duration 6s

expect:
  - { measure: leader-changes, comparator: at-least, value: 1, comment: a partition deposes the leader }
  - invariant: linearizability
  - invariant: acknowledged-writes
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
