name: rolling-deploy
teaches: "a canary and rolling restart do not affect users; a deploy halts when a node is down and is rolled back"
description: >
  A rolling deploy succeeds; a second one halts and is rolled back. Six store nodes are upgraded
  under load: first a canary, then one node at a time while all are up. Two of three replicas stay
  available and clients retry on another node, so users are unaffected. The second deploy halts at
  its health gate because a node is down.
start: 2026-11-01T09:00:00Z
duration: 6m

topology:
  nodes:
    - { role: store, count: 6, version: v2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: carts, versioning: hlc, replicas: 3, writeQuorum: 2, readQuorum: 2 }

workloads:
  - name: carts
    target: store
    open: { rate: 60/s, sessions: 12 }
    keys: { keyspace: carts, count: 60 }
    mix: { quorum: 60, write: 40 }
    requests: { retries: 1, backoff: 50ms } # retry on another coordinator, as drivers do
    stop: 350s

timeline:
  - at: 30s
    fault: chaos deploy --version v2.2.0 --canary 10% --pace 10s
  - at: 150s
    fault: chaos deploy --version v2.3.0 --pace 10s
  - at: [165s, 175s]
    for: 40s
    fault: chaos node crash --nodes store-5
    comment: last in the deploy order; the deploy would wait for a node that it is restarting
  - at: 260s
    fault: chaos deploy --rollback --pace 5s

expect:
  - measure: versions
    comparator: equal
    value: 1
    end: 140s
    comment: all six run v2.2.0
  - measure: version-mismatch-time
    comparator: at-most
    value: 70s
    end: 140s
    comment: five more restarts after the first, ten seconds apart
  - measure: write-availability
    comparator: at-least
    value: 99.9%
    end: 140s
    comment: a write quorum needs two of three replicas
  - event: fault-refused
    comparator: equal
    value: 1
    comment: the health gate stops the second deploy
  - measure: versions
    comparator: equal
    value: 2
    start: 150s
    end: 250s
  - measure: versions
    comparator: equal
    value: 1
    start: 300s
    comment: the rollback is complete
  - measure: divergent-keys
    comparator: equal
    value: 0
  - invariant: acknowledged-writes
