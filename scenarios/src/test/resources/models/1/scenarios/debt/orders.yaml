name: orders
teaches: "the database's clock is set back by an hour and its server restarted: vector clocks ask no clock, its timestamps would hide what is new"
description: >
  The workload behind the decision to trust the database's timestamp. At the end of summer time
  somebody sets the clock of one store back by an hour, and restarts it. Vector clocks ask no clock.
  Where that store stamps for all, it begins again an hour before its last timestamp: every write to
  a known order is acknowledged and dropped until the hour is over.
start: 2026-10-25T00:59:50Z
duration: 30s

topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client, count: 1 }

store:
  keyspaces:
    - { name: orders, versioning: vector-clock, merge: union }

workloads:
  - name: orders
    target: store
    open: { rate: 20/s, sessions: 10 }
    keys: { keyspace: orders, count: 20 }
    mix: { quorum: 50, write: 50 }
    stop: 20s

timeline:
  - id: summer-time-ends
    at: 10s
    fault: chaos time jump --by -1h --nodes store-0
  - id: restart
    at: 11s
    fault: chaos node restart --nodes store-0

expect:
  - measure: conflicts
    comparator: at-least
    value: 50
  - invariant: acknowledged-writes
    comment: as long as the decision is not taken
