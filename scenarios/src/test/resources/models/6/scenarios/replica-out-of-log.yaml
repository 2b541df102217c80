name: replica-out-of-log
teaches: "a replica stopped for longer than the log retention fails with error 1236 and must be rebuilt (based on GitLab 2017)"
description: >
  A MySQL replica is stopped for longer than the binary log retention. Based on the GitLab incident
  of 31 January 2017. When the receiver restarts, the file it needs has been purged (error 1236),
  and the replica must be rebuilt. Its reported lag is NULL while it is stopped, so a dashboard that
  treats NULL as zero shows it as healthy.
start: 2017-01-31T18:00:00Z
duration: 150s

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
  retention: 20s
  fileSize: 64KiB
  autoPosition: false

workloads:
  - name: projects
    target: replicas
    open: { rate: 100/s, sessions: 20 }
    keys: { count: 500 }
    mix: { one: 40, write: 60 }
    stop: 140s

timeline:
  - at: [20s, 25s]
    fault: chaos replication stop --thread both --nodes mysql-2
  - at: 80s
    fault: chaos replication start --thread both --nodes mysql-2
    comment: the required binary log has been purged
  - at: 110s
    fault: chaos replication rebuild --nodes mysql-2

expect:
  - event: replica-thread-stopped
    where: { node: mysql-2, thread: io, code: 13114 }
    comparator: equal
    value: 1
    comment: Could not find first log file name in binary log index file
  - measure: replica-lag-max
    comparator: at-least
    value: 50s
    end: 110s
  - measure: reported-lag-max
    comparator: at-most
    value: 1s
    end: 110s
    comment: the reported lag hides the actual lag
  - measure: replicas-broken
    comparator: equal
    value: 1
    start: 82s
    end: 109s
    continuous: true
  - event: replica-rebuilt
    comparator: equal
    value: 1
  - measure: replica-lag-max
    comparator: at-most
    value: 1s
    start: 115s
  - measure: diverged-replicas
    comparator: equal
    value: 0
  - measure: transactions-lost
    comparator: equal
    value: 0
  - invariant: acknowledged-writes
