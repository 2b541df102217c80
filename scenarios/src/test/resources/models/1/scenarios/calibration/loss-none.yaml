name: loss-none
teaches: "no acknowledged write is lost: the checker finds none"
description: >
  Calibrates the checker, as a weight of known mass a balance. The same writes to the same keys as
  in the other files here, with every clock right: of 1,000 acknowledged writes none is lost, and a
  checker that finds one has found a false one.
duration: 63s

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
    stop: 24960ms

expect:
  - { measure: operations, comparator: equal, value: 1000 }
  - { measure: write-availability, comparator: equal, value: 100% }
  - { measure: acknowledged-writes-lost, comparator: equal, value: 0 }
  - { measure: data-loss, comparator: equal, value: 0% }
  - invariant: acknowledged-writes
