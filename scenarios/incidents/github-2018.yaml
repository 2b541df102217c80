name: github-2018
teaches: "a 43 s partition triggers a cross-region failover; the sides diverge, and rebuilding the old primary without reconciliation loses writes"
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
replay: cause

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
    recorded: "22:52" # grade: P, owner
    role: fault
    text: Maintenance cuts off the primary data center in the east, with its applications
    command: chaos network partition --nodes mysql-0,client-0 --clients
  - id: failover
    after: link
    delay: 15s # grade: chosen; during the partition, exact time not stated
    role: fault
    text: The cluster manager, which has a quorum without the east, promotes a replica in the west
    command: chaos replication promote --node mysql-1 --force
  - after: failover
    text: Both sites accept writes
    expect: { measure: primaries, comparator: equal, value: 2, start: 1s, end: 28s, continuous: true }
  - after: link
    delay: 43s # grade: P, owner
    recorded: 2018-10-21T22:52:43Z # grade: P, owner; the start is known to the minute only
    text: The link is back, but the east has writes that the west lacks
    expect:
      - { measure: diverged-replicas, comparator: equal, value: 1, start: 3s, end: 36s, continuous: true }
      - measure: transactions-lost
        comparator: at-least
        value: 300
        start: 3s
        end: 36s
        comment: about 20 per second of the partition
  - id: fence
    after: link
    delay: 44s # grade: chosen; once the manager can reach the old primary
    role: response
    text: The old primary is made read-only
    command: chaos replication read-only --nodes mysql-0
    expect: { measure: primaries, comparator: equal, value: 1, start: 2s, end: 78s, continuous: true }
  - after: fence
    text: Each write from the east now takes a cross-country round trip
    expect: { measure: write-p50, workload: east-apps, comparator: at-least, value: 60ms, start: 2s, end: 79s }
  - id: refused
    after: fence
    delay: 16s # grade: chosen
    role: response
    text: The old primary cannot simply rejoin as a replica
    command: chaos replication follow --nodes mysql-0 --source mysql-1
    expect: { event: fault-refused, comparator: equal, value: 1, comment: it has errant transactions }
  - id: follow
    after: fence
    delay: 31s # grade: chosen; just before the rebuild, which needs a source
    role: response
    text: Responders decide to keep the data of the west, and to restore the east
    command: chaos replication follow --nodes mysql-0 --source mysql-1 --force
  - id: rebuild
    at: 110s # grade: P, owner; +7:59 h
    recorded: 2018-10-22T06:51:00Z # grade: P, owner
    role: response
    text: The east is restored, and replicates from the west
    command: chaos replication rebuild --nodes mysql-0
    comment: the rebuild is almost immediate in this model
  - id: fail-back
    at: 153s # grade: P, owner; +12:20 h
    recorded: 2018-10-22T11:12:00Z # grade: P, owner
    role: response
    text: The primary is in the east again
    command: chaos replication promote --node mysql-0
    expect: { measure: primaries, comparator: equal, value: 1, start: 3s, continuous: true }
  - after: fail-back
    text: Writes are fast again, and all replicas agree
    expect:
      - { measure: write-p50, workload: east-apps, comparator: at-most, value: 5ms, start: 7s, end: 37s }
      - { measure: diverged-replicas, comparator: equal, value: 0, start: 7s }
      - { measure: replicas-broken, comparator: equal, value: 0, start: 7s }
  - after: fail-back
    text: The writes that only the east had accepted are missing from the database
    expect:
      - measure: acknowledged-writes-lost
        comparator: at-least
        value: 500
      - { invariant: acknowledged-writes, verdict: violated }

expect:
  - { measure: write-p50, workload: east-apps, comparator: at-most, value: 5ms, start: 5s, end: 30s }
