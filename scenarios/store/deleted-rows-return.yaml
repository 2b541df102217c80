name: deleted-rows-return
teaches: "a replica that was down for longer than gc grace brings deleted rows back, and repair spreads them"
description: >
  A replica returns after gc grace and brings deleted rows back. It is down while users are erased.
  The other replicas purge the tombstones, and the hints expire with them. A repair then takes the
  old rows for writes that the others have missed, and copies them to every replica.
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
  - { at: 4m, fault: chaos store repair --nodes store-2 }

expect:
  - { alert: StoreReplicaDown }
  - { measure: resurrected-rows, comparator: at-least, value: 10 }
  - { invariant: acknowledged-writes, verdict: violated, comment: the deletions are lost }
  - measure: divergent-keys
    comparator: equal
    value: 0
    comment: the replicas agree, so no comparison can reveal the damage
