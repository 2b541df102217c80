name: careless-failover-safe
teaches: "waiting until the primary can be fenced avoids data loss"
description: >
  A MySQL switchover after the partition heals loses no writes. The partition is the same as in
  careless-failover. The switchover is refused while the primary is unreachable, and the operator
  does not force it. Afterward the primary is fenced, the candidate catches up and the other servers
  replicate from it. The cost is 43 seconds of write unavailability in the west.
start: 2018-10-21T22:52:00Z
duration: 3m

topology:
  regions: [us-east, us-west]
  nodes:
    - { role: mysql, count: 3, regions: [us-east, us-west, us-west], version: 8.0.36 }
    - { role: client, count: 2, regions: [us-east, us-west] }

links:
  default: { latency: 500us }
  betweenRegions:
    - { from: us-east, to: us-west, latency: { mean: 35ms, jitter: 2ms, distribution: normal } }

replication:
  heartbeat: 5s
  netTimeout: 10s
  connectRetry: 5s

workloads:
  - name: issues
    target: replicas
    open: { rate: 60/s, sessions: 20 }
    keys: { count: 2000 }
    mix: { one: 50, write: 50 }
    route: nearest-region
    stop: 150s

timeline:
  - at: [40s, 45s]
    for: 43s
    fault: chaos network partition --nodes mysql-0,client-0 --clients
  - at: [55s, 60s]
    fault: chaos replication promote --node mysql-1
    comment: refused because the primary is unreachable
  - at: 120s
    fault: chaos replication promote --node mysql-1

expect:
  - event: fault-refused
    comparator: equal
    value: 1
  - event: replica-promoted
    where: { node: mysql-1, forced: "false" }
    comparator: equal
    value: 1
  - measure: transactions-lost
    comparator: equal
    value: 0
  - measure: diverged-replicas
    comparator: equal
    value: 0
  - measure: replicas-broken
    comparator: equal
    value: 0
  - measure: primaries
    comparator: at-most
    value: 1
    continuous: true
  - measure: write-availability
    comparator: at-most
    value: 70%
    start: 46s
    end: 82s
    comment: the west could not write
  - measure: write-availability
    comparator: at-least
    value: 95%
    start: 125s
    end: 150s
    comment: the switchover interrupts writes only briefly
  - invariant: acknowledged-writes
