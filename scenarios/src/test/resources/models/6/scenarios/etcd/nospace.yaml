name: nospace
teaches: "compaction frees pages, only a defrag shrinks the file, and the alarm stays until it is disarmed"
description: >
  A runaway client fills etcd, and an operator recovers it. The database reaches its quota and the
  cluster refuses all puts. Compacting and disarming is not enough: the file is still full, so the next large put raises the alarm again. Writes resume after every member is defragmented and the alarm
  is disarmed once more.
start: 2026-11-01T09:00:00Z
duration: 5m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

consensus:
  backend: { quota: 32MiB }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s, sessions: 10 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s
    stop: 290s

timeline:
  - { id: runaway, at: 20s, fault: chaos etcd runaway-writer --rate 1MiB }
  - { at: 2m40s, fault: chaos etcd compact }
  - { id: too-early, at: 2m50s, fault: chaos etcd disarm }
  - { at: 3m20s, fault: chaos etcd stop-clients }
  - { at: 3m30s, fault: chaos etcd defrag }
  - { at: 3m40s, fault: chaos etcd disarm }

expect:
  - { alert: EtcdWritesRejected, comparator: equal, value: 1 }
  - { alert: EtcdDatabaseNearQuota, comparator: equal, value: 1 }
  - { measure: operations-failed, comparator: more-than, value: 0, start: 3m, end: 3m30s }
  - { measure: operations-failed, comparator: equal, value: 0, start: 3m45s }
  - { metric: etcd_mvcc_db_total_size_in_bytes, comparator: less-than, value: 2000000, start: 4m }
  - invariant: linearizability
  - invariant: acknowledged-writes
