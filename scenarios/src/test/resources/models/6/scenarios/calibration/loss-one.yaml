name: loss-one
teaches: "the checker detects exactly 1 lost write in 1,000"
description: >
  Checker calibration: 1 of 1,000 acknowledged writes is lost. A node whose clock is an hour ahead
  acknowledges a write, which shadows one later write to the same key.
duration: 63s

topology:
  nodes:
    - { role: store, count: 3 }
    - { role: client }

store:
  keyspaces:
    - { name: profiles, versioning: last-write-wins }

workloads:
  # Each workload is one paced session. Only its initial offset is random, so the number of writes
  # is exact.
  - name: first
    target: store
    route: store-0
    closed: { sessions: 1, pace: 1s }
    keys: { keyspace: profiles, prefix: shared, count: 1 }
    mix: { write: 1 }
    start: 2s
    stop: 3s
  - name: later
    target: store
    route: store-1
    closed: { sessions: 1, pace: 500ms }
    keys: { keyspace: profiles, prefix: shared, count: 1 }
    mix: { write: 1 }
    start: 5s
    stop: 5500ms
  - name: others
    target: store
    route: store-2
    closed: { sessions: 1, pace: 20ms }
    keys: { keyspace: profiles, prefix: own, count: 1000 }
    mix: { write: 1 }
    start: 5s
    stop: 24960ms

timeline:
  - id: ahead
    at: 1s
    nodes: store-0
    fault: systemctl stop ntp && date -s '+1 hour'

expect:
  - { measure: operations, comparator: equal, value: 1000 }
  - { measure: write-availability, comparator: equal, value: 100% }
  - { measure: acknowledged-writes-lost, comparator: equal, value: 1 }
  - { measure: data-loss, comparator: equal, value: 0.1% }
  - invariant: acknowledged-writes
    verdict: violated
