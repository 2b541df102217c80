name: github-2018
teaches: "a cut of 43 s that outlives itself: the far coast was promoted, each side has writes that the other lacks, and failing back before they are merged loses them"
# grade: P, owner; the compression is our choice
description: >
  GitHub, 21 October 2018: planned work cuts the primary data centre in the east off for 43 seconds.
  The cluster manager, which still has a majority, promotes replicas in the west. When the link is
  back the east holds writes that never reached the west, and the west takes writes of its own;
  neither log is a beginning of the other, so nobody may fail back. Until the east is restored from a
  copy of the west, its applications cross the country for every write, and then the west hands over.
  The cut is not compressed; later offsets are, 360 times, and keep their order. Here the east goes on
  writing for the whole of the cut, while the owner speaks of a few seconds, and what only the east
  had is dropped, while GitHub kept it to be reconciled (954 writes of one of the busiest clusters)
  and lost no user data. The queues of hooks and pages, which took until 23:03 UTC, are left out.

# source owner: https://github.blog/2018-10-30-oct21-post-incident-analysis/ (full text, by a mirror)
start: 2018-10-21T22:51:30Z # grade: P, owner; half a minute before the cut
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
    comment: the primary data centre in the east, with the applications in it
  - id: failover
    at: 45s # grade: chosen; within the cut, the owner gives no second
    fault: chaos replication promote --node mysql-1 --force
    comment: the cluster manager in the west and in the public cloud has a majority
  - id: fence
    at: 74s # grade: chosen; once the manager can reach the old primary
    fault: chaos replication read-only --nodes mysql-0
  - id: refused
    at: 90s # grade: chosen
    fault: chaos replication follow --nodes mysql-0 --source mysql-1
    comment: the old primary has what the new one never had
  - id: follow
    at: 105s # grade: chosen; just before the copy, which needs a source
    fault: chaos replication follow --nodes mysql-0 --source mysql-1 --force
  - id: rebuild
    at: 110s # grade: P, owner; +7:59 h, restored in the east and replicating from the west
    fault: chaos replication rebuild --nodes mysql-0
    comment: the copy itself takes moments here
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
    comment: the link is back since 1:13, and that ends nothing
  - measure: transactions-lost
    comparator: at-least
    value: 300
    start: 76s
    end: 109s
    comment: what only the east has, at about twenty writes a second while it was cut off
  - event: fault-refused
    comparator: equal
    value: 1
    comment: no way back before a merge
  - measure: write-p50
    workload: east-apps
    comparator: at-least
    value: 60ms
    start: 76s
    end: 153s
    comment: from coast to coast and back for each write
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
    comment: of the writes of the east, those that nothing has overwritten since
  - invariant: acknowledged-writes
    verdict: violated
