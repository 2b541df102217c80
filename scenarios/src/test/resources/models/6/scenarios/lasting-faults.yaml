name: lasting-faults
teaches: "a partition, clock drift and replication lag last at least 15 minutes, long enough for rules with `for: 10m`"
description: >
  Three long faults for testing alert rules with long `for` durations. Five etcd members and a MySQL
  primary with two replicas run under light load. A partition, clock drift and replication lag each
  outlast the `for` duration of most public rules. `skew tune` injects them one at a time.
start: 2026-11-01T09:00:00Z
duration: 40m

topology:
  nodes:
    - { role: etcd, count: 5 }
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client, count: 2 }

clocks:
  default:
    ntp: { minPoll: 64s, maxPoll: 64s }

workloads:
  - name: config
    target: consensus
    open: { rate: 5/s, sessions: 10 }
    keys: { count: 50 }
    mix: { linearizable: 1, write: 1 }
  - name: orders
    target: replicas
    open: { rate: 10/s, sessions: 10 }
    keys: { count: 100 }
    mix: { one: 50, write: 50 }

timeline:
  - id: partition
    at: [10m, 12m]
    for: 15m
    fault: chaos network partition --role etcd --nodes 2
  - id: drift
    at: [10m, 12m]
    for: 20m
    fault: chaos time drift --rate +50ms/min --nodes 20%
  - id: lag
    at: [10m, 12m]
    for: 15m
    fault: chaos node disk --fault slow --latency 500ms --nodes mysql-1

expect:
  - measure: write-availability
    comparator: at-least
    value: 90%
    comment: the majority stays available
  - measure: replica-lag-max
    comparator: at-least
    value: 1m
    start: 15m
    end: 25m
    comment: the replica falls behind while its disk is slow
  - measure: diverged-replicas
    comparator: equal
    value: 0
  - invariant: acknowledged-writes
