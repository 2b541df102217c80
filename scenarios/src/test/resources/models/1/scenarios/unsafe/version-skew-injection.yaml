name: version-skew-injection-no-beacons
teaches: "the same deploy where nobody tells the old nodes: versions stay mixed, hashes never agree, replicas stay behind"
description: >
  Three of six stores get a release that hashes and encodes rows in its own way, and the deploy ends
  there: nothing spreads it. Long after the last write state hashes would still differ, anti-entropy
  still sends rows that are there already, and the old nodes still lack what they cannot read.
start: 2026-11-01T09:00:00Z
duration: 4m

topology:
  nodes:
    - { role: store, count: 6, version: v2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: carts, versioning: hlc, replicas: 3, writeQuorum: 2, readQuorum: 2 }
  versions:
    - { version: v2.1.0, rowHash: murmur3, encoding: 1 }
    - { version: v2.2.0, rowHash: xxhash64, encoding: 2 }

workloads:
  - name: carts
    target: store
    open: { rate: 60/s, sessions: 12 }
    keys: { keyspace: carts, count: 60 }
    mix: { quorum: 60, write: 40 }
    stop: 150s

timeline:
  - at: 30s
    fault: chaos deploy --version mixed --ratio 50:50

expect:
  - measure: versions
    comparator: equal
    value: 2
    comment: for ever
  - measure: version-convergence-time
    comparator: more-than
    value: 1h
  - measure: repair-rows-needless
    comparator: more-than
    value: 0
    start: 180s
    comment: half a minute after the last write
  - measure: decode-failures
    comparator: more-than
    value: 0
    start: 180s
  - measure: divergent-keys
    comparator: more-than
    value: 0
    comment: old replicas cannot read what new ones would mend them with
  - invariant: acknowledged-writes
