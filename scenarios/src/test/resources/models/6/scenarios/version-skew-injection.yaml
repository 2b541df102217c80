name: version-skew-injection
teaches: "mixed releases cause hash mismatches and decode failures until version beacons upgrade every store node"
description: >
  Half of the store nodes run an incompatible release until all upgrade. Three of six nodes move
  from v2.1.0 to v2.2.0, which hashes and encodes rows differently. State hashes disagree, so
  anti-entropy keeps resending identical rows. Old nodes drop rows that they cannot decode, and some
  requests time out. Version beacons announce the release, and each old node adopts it within a
  minute.
start: 2026-11-01T09:00:00Z
duration: 4m

topology:
  nodes:
    - { role: store, count: 6, version: v2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: carts, versioning: hlc, replicas: 3, writeQuorum: 2, readQuorum: 2 }
  beacons: { interval: 1s, fanout: 1, adoptWithin: 60s }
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

drill:
  detection: true
  debrief: >
    A deploy stopped with half of the store nodes on another version, and beacons then propagated
    that version to the rest. The heartbeat table shows the version of each node over time.
  hints:
    - where: "list the running versions: SELECT DISTINCT node_id, app_version FROM node_heartbeats"
      what: "half of the store nodes run a different release"

expect:
  - measure: versions
    comparator: equal
    value: 2
    edge: any
    start: 31s
    end: 40s
    comment: both versions are running
  - measure: version-convergence-time
    comparator: at-most
    value: 70s
    comment: beacons reach all nodes in a few 1 s rounds, and each restarts within 60 s
  - measure: versions
    comparator: equal
    value: 1
    continuous: true
    start: 115s
  - measure: repair-rows-needless
    comparator: at-least
    value: 10
    start: 30s
    end: 115s
    comment: anti-entropy between versions sees every row as different
  - measure: hash-mismatches
    comparator: equal
    value: 0
    start: 170s
    comment: no writes in flight, and all nodes use the same hash function
  - measure: decode-failures
    comparator: equal
    value: 0
    start: 115s
  - measure: divergent-keys
    comparator: equal
    value: 0
  - measure: write-availability
    comparator: at-least
    value: 85%
    comment: a write through a new node fails where two of its three replicas are old
  - invariant: acknowledged-writes
  - invariant: convergence
