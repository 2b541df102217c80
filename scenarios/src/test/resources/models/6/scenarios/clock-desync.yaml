name: clock-desync
teaches: "drift of 50 ms per minute on 20% of the clocks increases commit-wait but causes no conflicts"
description: >
  20% of the clocks drift by 50 ms per minute, faster than NTP can slew. The quorum store uses
  commit-wait: it delays each write until its timestamp has passed on every clock. Commit-wait must
  grow, and no writes may conflict.
start: 2026-11-01T09:00:00Z
duration: 12m

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: ledger, versioning: hlc, replicas: 3, writeQuorum: 2, readQuorum: 2, commitWait: true }

clocks:
  default:
    ntp: { minPoll: 64s, maxPoll: 64s }

workloads:
  - name: ledger
    target: store
    open: { rate: 30/s, sessions: 10 }
    keys: { keyspace: ledger, count: 50 }
    mix: { quorum: 40, write: 60 }
    start: 1m
    stop: 11m

timeline:
  - at: 4m
    fault: chaos time drift --rate +50ms/min --nodes 20%

drill:
  debrief: >
    One clock ran 50 ms a minute fast, or 833 ppm. ntpd corrects at most 500 ppm, so stepping the
    clock helps only until the offset has grown again. The hardware must be repaired: escalate with
    the measured drift, then restart ntpd.
  hints:
    - where: "compare clock offsets now and a minute later: promql 'topk(2, abs(node_ntp_offset_seconds))'"
      what: "one clock runs fast, so its offset keeps growing"

expect:
  - measure: commit-wait-growth
    comparator: at-least
    value: 1.2
    start: 4m
    comment: commit-wait increases
  - measure: conflicts
    comparator: equal
    value: 0
    comment: no conflicts
  - invariant: acknowledged-writes
  - invariant: causality
