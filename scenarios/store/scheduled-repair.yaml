name: scheduled-repair
teaches: "a repair within gc grace delivers the deletes that a replica has missed"
description: >
  Scheduled repair delivers missed deletes before their tombstones expire. Hinted handoff is off, as
  it is in effect after the hint window. Without the schedule, the deleted rows return.
start: 2026-11-01T09:00:00Z
duration: 5m

topology:
  nodes:
    - { role: store, count: 3 }
    - { role: client }

store:
  keyspaces:
    - { name: users, versioning: last-write-wins }
    - { name: visits, versioning: last-write-wins }
  # Like Cassandra, this store has no continuous anti-entropy. Ten days of grace are scaled to 90s.
  repair: { gcGrace: 90s, antiEntropy: 0s, hintedHandoff: false, schedule: 30s }
  storage: { flushPeriod: 10s }

workloads:
  - name: signups
    target: store
    open: { rate: 10/s }
    keys: { keyspace: users, count: 50 }
    mix: { write: 1 }
    start: 1s
    stop: 25s
  - name: erasures
    target: store
    open: { rate: 2/s }
    keys: { keyspace: users, count: 50 }
    mix: { delete: 1 }
    start: 40s
    stop: 60s
  - name: visits
    target: store
    open: { rate: 5/s }
    keys: { keyspace: visits, count: 50 }
    mix: { quorum: 1, write: 1 }
    start: 1s
    stop: 4m50s

timeline:
  - { id: outage, at: 30s, for: 40s, fault: chaos node crash --nodes store-2 }

expect:
  - { event: peer-judged, where: { peer: store-2, suspect: true }, comment: its peers notice the outage }
  - { measure: resurrected-rows, comparator: equal, value: 0 }
  - { measure: divergent-keys, comparator: equal, value: 0 }
