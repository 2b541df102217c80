name: loss-none
teaches: "the checker reports no data loss when there is none"
description: >
  Checker calibration: none of 1,000 acknowledged writes is lost. The workload matches the other
  calibration scenarios, but all clocks are correct. Any reported loss is a false positive.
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

expect:
  - { measure: operations, comparator: equal, value: 1000 }
  - { measure: write-availability, comparator: equal, value: 100% }
  - { measure: acknowledged-writes-lost, comparator: equal, value: 0 }
  - { measure: data-loss, comparator: equal, value: 0% }
  - invariant: acknowledged-writes
