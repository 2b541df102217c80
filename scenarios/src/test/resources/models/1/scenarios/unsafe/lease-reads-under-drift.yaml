name: lease-reads-under-drift
teaches: "a leader with a slow clock answers from its lease while another leads: some seed reads the past"
description: >
  A leader answers reads from its lease and trusts its clock to say how long that lasts. The clock
  runs slow, the leader is cut off from its followers but not from its clients: the others elect a
  new leader and write, while the old one still answers what it knew.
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
  # The clock of whoever leads runs at six tenths of its speed, and so does its lease.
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
    comment: a read from a lease that had run out by every other clock
