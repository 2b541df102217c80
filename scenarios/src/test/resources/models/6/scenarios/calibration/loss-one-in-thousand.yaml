name: loss-one-in-thousand
teaches: "the checker detects exactly 10 lost writes in 10,000 (0.1%)"
description: >
  Checker calibration: 10 of 10,000 acknowledged writes are lost. A node whose clock is an hour
  ahead acknowledges a write, which shadows ten later writes to the same key. The loss is 0.1%, the
  limit for bronze.
duration: 243s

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
    stop: 10000ms
  - name: others
    target: store
    route: store-2
    closed: { sessions: 1, pace: 20ms }
    keys: { keyspace: profiles, prefix: own, count: 1000 }
    mix: { write: 1 }
    start: 5s
    stop: 204780ms

timeline:
  - id: ahead
    at: 1s
    nodes: store-0
    fault: systemctl stop ntp && date -s '+1 hour'

expect:
  - { measure: operations, comparator: equal, value: 10000 }
  - { measure: write-availability, comparator: equal, value: 100% }
  - { measure: acknowledged-writes-lost, comparator: equal, value: 10 }
  - { measure: data-loss, comparator: equal, value: 0.1% }
  - invariant: acknowledged-writes
    verdict: violated
