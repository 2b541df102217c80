name: lease-reads-under-drift
teaches: "a replaced leader with a slow clock serves stale reads under its lease in some seeds"
description: >
  Lease-based reads return stale data when the leader's clock runs slow. The leader is partitioned
  from its followers but not from clients. The majority elects a new leader and accepts writes while
  the old one still serves reads under its lease.
start: 2026-11-01T09:00:00Z
duration: 100s

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

consensus:
  unsafe: { leaseReads: true }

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
  - invariant: linearizability
    verdict: violated
    in: some-seed
    comment: a read was served under an expired lease
