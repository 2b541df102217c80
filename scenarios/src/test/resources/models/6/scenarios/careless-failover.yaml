name: careless-failover
teaches: "forced promotion during a partition causes two primaries, error 1062 and lost writes (based on GitHub 2018)"
description: >
  A forced MySQL failover without fencing loses acknowledged writes. Based on the GitHub incident of
  21 October 2018. The east region, which hosts the primary, is partitioned for 43 seconds, and a
  replica in the west is promoted. Each region writes to its own primary, so the binary logs
  diverge. When the old primary is forced to replicate from the new one, its applier stops at the
  first duplicate key. Transactions that exist only on the old primary are lost.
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
    comment: the east region and its clients are partitioned from the west
  - at: [55s, 60s]
    fault: chaos replication promote --node mysql-1
    comment: refused because the primary is unreachable
  - at: [62s, 66s]
    fault: chaos replication promote --node mysql-1 --force
  - at: 120s
    fault: chaos replication follow --nodes mysql-0 --source mysql-1
    comment: refused because the old primary has errant transactions
  - at: 125s
    fault: chaos replication follow --nodes mysql-0 --source mysql-1 --force

expect:
  - event: fault-refused
    comparator: equal
    value: 2
    comment: both unforced commands are refused
  - measure: primaries
    comparator: equal
    value: 2
    start: 70s
    end: 120s
    continuous: true
    comment: both servers accept writes
  - measure: transactions-lost
    comparator: at-least
    value: 100
    comment: writes accepted in the east between the partition and the demotion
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
    comment: both sides inserted the same key
  - invariant: acknowledged-writes
    verdict: violated
