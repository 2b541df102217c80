name: careless-failover
teaches: "after GitHub 2018: a replica is promoted by force while the primary is cut off and alive: two primaries; error 1062; acknowledged writes are lost"
description: >
  After GitHub, 21 October 2018: the east, with the primary, is cut off for 43 seconds, and a replica
  in the west is promoted without the primary's consent and without fencing it. Applications in the
  east go on writing to the old primary, those in the west to the new one; neither log is a beginning
  of the other. When the old primary is made a replica of the new one by force, its applier stops at
  the first row that both have inserted. What only the old primary had is lost to everybody else.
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
    comment: the hub in the east loses its way to the west, with everybody behind it
  - at: [55s, 60s]
    fault: chaos replication promote --node mysql-1
    comment: refused, since the primary cannot be asked
  - at: [62s, 66s]
    fault: chaos replication promote --node mysql-1 --force
  - at: 120s
    fault: chaos replication follow --nodes mysql-0 --source mysql-1
    comment: refused, since it holds what the new primary never had
  - at: 125s
    fault: chaos replication follow --nodes mysql-0 --source mysql-1 --force

expect:
  - event: fault-refused
    comparator: equal
    value: 2
    comment: the tool warned both times
  - measure: primaries
    comparator: equal
    value: 2
    start: 70s
    end: 120s
    continuous: true
    comment: both took writes
  - measure: transactions-lost
    comparator: at-least
    value: 100
    comment: what the east wrote while it was alone, and until it was taken down
  - measure: errant-transactions
    comparator: at-least
    value: 100
  - measure: diverged-replicas
    comparator: equal
    value: 1
  - event: replica-thread-stopped
    where: { node: mysql-0, code: 1062 }
    comparator: equal
    value: 1
    comment: a row that both sides have inserted
  - invariant: acknowledged-writes
    verdict: violated
