name: github-2018
teaches: "a 43 s partition triggers a cross-region failover; the sides diverge, and failing back without reconciliation loses writes"
# grade: P, owner; the time compression is a modeling choice
description: >
  GitHub, 21 October 2018: a 43-second partition causes MySQL split brain. Maintenance disconnects
  the primary data center in the east. The cluster manager still has a quorum and promotes replicas
  in the west. When the link recovers, each side has writes that the other lacks, so failing back is
  unsafe. Applications in the east pay cross-country latency for every write until the east is
  restored from the west and promoted again. The partition has its real duration; later offsets are
  compressed 360 times and keep their order. Here the east accepts writes throughout the partition,
  and those writes are discarded. GitHub reports a few seconds of such writes, kept them for
  reconciliation (954 in one of the busiest clusters) and lost no user data. Not modeled: the
  webhook and Pages backlogs, which lasted until 23:03 UTC.

# source owner: https://github.blog/2018-10-30-oct21-post-incident-analysis/ (full text, by a mirror)
start: 2018-10-21T22:51:30Z # grade: P, owner; 30 s before the partition
duration: 210s # grade: chosen

topology:
  regions: [us-east, us-west]
  nodes:
    # grade: chosen
    - { role: mysql, count: 4, regions: [us-east, us-west, us-west, us-east], version: 8.0.36 }
    - { role: client, count: 2, regions: [us-east, us-west] }

links:
  # grade: chosen
  default: { latency: 500us }
  betweenRegions:
    - { from: us-east, to: us-west, latency: { mean: 35ms, jitter: 2ms, distribution: normal } }

replication:
  # grade: chosen
  heartbeat: 5s
  netTimeout: 10s
  connectRetry: 5s

workloads:
  # grade: chosen
  - name: east-apps
    target: replicas
    region: us-east
    open: { rate: 40/s, sessions: 20 }
    keys: { prefix: issue-, count: 2000 }
    mix: { one: 50, write: 50 }
    route: nearest-region
    stop: 190s
  - name: west-apps
    target: replicas
    region: us-west
    open: { rate: 20/s, sessions: 20 }
    keys: { prefix: issue-, count: 2000 }
    mix: { one: 50, write: 50 }
    route: nearest-region
    stop: 190s

timeline:
  - id: link
    at: 30s # grade: P, owner; offset 0, 22:52 UTC
    for: 43s # grade: P, owner
    fault: chaos network partition --nodes mysql-0,client-0 --clients
    comment: partitions the primary data center in the east, including its applications
  - id: failover
    at: 45s # grade: chosen; during the partition, exact time not stated
    fault: chaos replication promote --node mysql-1 --force
    comment: the cluster manager has a quorum in the west and the public cloud
  - id: fence
    at: 74s # grade: chosen; once the manager can reach the old primary
    fault: chaos replication read-only --nodes mysql-0
  - id: refused
    at: 90s # grade: chosen
    fault: chaos replication follow --nodes mysql-0 --source mysql-1
    comment: the old primary has errant transactions
  - id: follow
    at: 105s # grade: chosen; just before the rebuild, which needs a source
    fault: chaos replication follow --nodes mysql-0 --source mysql-1 --force
  - id: rebuild
    at: 110s # grade: P, owner; +7:59 h, restored in the east and replicating from the west
    fault: chaos replication rebuild --nodes mysql-0
    comment: the rebuild is almost immediate in this model
  - id: fail-back
    at: 153s # grade: P, owner; +12:20 h, all primaries in the east again
    fault: chaos replication promote --node mysql-0

expect:
  - measure: write-p50
    workload: east-apps
    comparator: at-most
    value: 5ms
    start: 5s
    end: 30s
  - { measure: primaries, comparator: equal, value: 2, start: 46s, end: 73s, continuous: true }
  - { measure: primaries, comparator: equal, value: 1, start: 76s, end: 152s, continuous: true }
  - measure: diverged-replicas
    comparator: equal
    value: 1
    start: 76s
    end: 109s
    continuous: true
    comment: the divergence persists after the link recovers at 1:13
  - measure: transactions-lost
    comparator: at-least
    value: 300
    start: 76s
    end: 109s
    comment: writes that exist only in the east, about 20 per second of the partition
  - event: fault-refused
    comparator: equal
    value: 1
    comment: the old primary cannot rejoin without reconciliation
  - measure: write-p50
    workload: east-apps
    comparator: at-least
    value: 60ms
    start: 76s
    end: 153s
    comment: each write takes a cross-country round trip
  - measure: write-p50
    workload: east-apps
    comparator: at-most
    value: 5ms
    start: 160s
    end: 190s
  - { measure: primaries, comparator: equal, value: 1, start: 156s, continuous: true }
  - { measure: diverged-replicas, comparator: equal, value: 0, start: 160s }
  - { measure: replicas-broken, comparator: equal, value: 0, start: 160s }
  - measure: acknowledged-writes-lost
    comparator: at-least
    value: 20
    comment: lost writes from the east that were not overwritten later
  - invariant: acknowledged-writes
    verdict: violated
