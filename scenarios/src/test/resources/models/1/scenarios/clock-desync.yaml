name: clock-desync
teaches: "chaos menu 4: a fifth of the clocks gain 50 ms a minute: commit-wait increases, no conflicts"
description: >
  The fourth line of the chaos menu. A fifth of the clocks gain 50 ms a minute, more than NTP may
  slew. A store that waits until a timestamp is past on every clock must wait longer, and no two
  writes may ever clash.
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
  hints:
    - where: "compare the clocks, and again a minute later: promql 'topk(2, abs(node_ntp_offset_seconds))'"
      what: "one clock runs fast and gets further away"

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
