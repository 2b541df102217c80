name: noisy-backup
teaches: a process that saturates the disk delays every fsync on its host
description: >
  A backup starts on all members at once and slows every write. Its reads fill the disk queue, and
  each fsync waits behind them. Stopping the backup restores the latency.
duration: 7m

topology:
  nodes:
    - { role: etcd, count: 3 }
    - { role: client }

workloads:
  - { name: config, target: consensus, open: { rate: 2/s }, mix: { write: 1 } }

timeline:
  - { id: backup, at: 1m, fault: chaos host io-hog --nodes role:etcd }
  - { id: stop, at: 6m, fault: chaos host stop --process backup --nodes role:etcd }

expect:
  - { measure: write-p50, comparator: at-most, value: 10ms, start: 10s, end: 1m }
  - { measure: write-p50, comparator: at-least, value: 60ms, start: 70s, end: 6m }
  - { measure: write-p50, comparator: at-most, value: 10ms, start: 370s }
  - { alert: HostDiskSaturated }
