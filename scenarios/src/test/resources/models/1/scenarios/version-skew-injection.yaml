name: version-skew-injection
teaches: "half the stores hash and encode rows in their own way: trees differ though data do not, old nodes cannot read new rows, until beacons have brought the release to all"
description: >
  Six stores run v2.1.0; three of them are restarted with v2.2.0 at once. The new release makes its
  hash trees with another function: between old and new no state hash agrees, and anti-entropy sends
  rows that are there already, again and again. And it encodes rows in a way that old nodes cannot
  read: these drop them, and their time-outs fail a few requests. Beacons tell the old nodes of the
  release; each adopts it within a minute of hearing of it, and the noise is over.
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
  hints:
    - where: "count what runs: SELECT DISTINCT node_id, app_version FROM node_heartbeats"
      what: "half of the stores run another release"

expect:
  - measure: versions
    comparator: equal
    value: 2
    edge: any
    start: 31s
    end: 40s
    comment: the mix
  - measure: version-convergence-time
    comparator: at-most
    value: 70s
    comment: everybody has heard within rounds of a second, log2 6 and a few, and restarts within 60 s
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
    comment: anti-entropy between old and new finds every row to differ
  - measure: hash-mismatches
    comparator: equal
    value: 0
    start: 170s
    comment: no write under way, and one hash function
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
