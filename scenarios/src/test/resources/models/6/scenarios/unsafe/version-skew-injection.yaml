name: version-skew-injection-no-beacons
teaches: "without version beacons, versions stay mixed, hashes disagree and old replicas stay stale"
description: >
  Without version beacons, incompatible releases never converge. Three of six store nodes get a
  release that hashes and encodes rows differently. Long after the last write, state hashes still
  differ, anti-entropy resends identical rows, and old nodes lack the rows that they cannot decode.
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
    comment: the versions never converge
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
    comment: old replicas cannot decode repairs from new ones
  - invariant: acknowledged-writes
