name: loss-one-in-ten-thousand
teaches: "exactly one of 10,000 acknowledged writes is lost: 0.01 %"
description: >
  Calibrates the checker, as a weight of known mass a balance. A node an hour ahead acknowledges one
  write; whatever a node with a right clock acknowledges for the same key after that is hidden by
  it, each of them. There is one such write, of 10,000 in all: 0.01 %, where silver ends and bronze
  begins.
duration: 243s

topology:
  nodes:
    - { role: store, count: 3 }
    - { role: client }

store:
  keyspaces:
    - { name: profiles, versioning: last-write-wins }

workloads:
  # One session, one write every so often, and nothing left to chance but where in its first beat
  # it begins: so many beats are so many writes.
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
    stop: 204960ms

timeline:
  - id: ahead
    at: 1s
    nodes: store-0
    fault: systemctl stop ntp && date -s '+1 hour'

expect:
  - { measure: operations, comparator: equal, value: 10000 }
  - { measure: write-availability, comparator: equal, value: 100% }
  - { measure: acknowledged-writes-lost, comparator: equal, value: 1 }
  - { measure: data-loss, comparator: equal, value: 0.01% }
  - invariant: acknowledged-writes
    verdict: violated
