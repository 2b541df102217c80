name: wipe-before-rejoin
teaches: "a replica that was down for longer than gc grace brings no deleted rows back if it is wiped before it starts"
description: >
  A replica is wiped before it rejoins, so deleted rows stay deleted. The outage is the same as in
  deleted-rows-return. A repair refills the empty node from the other replicas. A Cassandra node must
  also be told to replace itself; see docs/operations/store.md.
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
  repair: { gcGrace: 90s, antiEntropy: 0s }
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
  - { id: outage, at: 30s, for: 3m, fault: chaos node crash --nodes store-2 }
  - { at: 3m, fault: "chaos store compact --nodes store-0,store-1" }
  - { at: 3m20s, fault: chaos store wipe --nodes store-2 }
  - { at: 4m, fault: chaos store repair --nodes store-2 }

expect:
  - { event: peer-judged, where: { peer: store-2, suspect: true }, end: 3m, comment: its peers notice the outage }
  - { measure: resurrected-rows, comparator: equal, value: 0 }
  - { measure: divergent-keys, comparator: equal, value: 0 }
  - { invariant: acknowledged-writes }
