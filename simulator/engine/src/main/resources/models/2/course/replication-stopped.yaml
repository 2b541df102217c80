name: replication-stopped
description: A MySQL replica no longer follows its primary. Restore it.
start: 2026-11-16T07:15:00Z
duration: 3m

topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }

workloads:
  - name: orders
    target: replicas
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { one: 1, write: 1 }
    start: 5s

timeline:
  - id: receiver
    cause: receiver
    at: [40s, 90s]
    fault: chaos replication stop --thread io --nodes 1
  - id: applier
    cause: applier
    at: [40s, 90s]
    fault: chaos replication stop --thread sql --nodes 1
  - id: purged
    cause: purged
    at: [40s, 90s]
    for: 30s
    fault: chaos replication stop --thread io --nodes 1
  - { id: rotate, cause: purged, at: 35s, every: 15s, until: 2m, fault: chaos mysql flush-binlogs --nodes mysql-0 }
  - { id: purge, cause: purged, at: 37s, every: 15s, until: 2m, fault: chaos mysql purge-binlogs --nodes mysql-0 }

drill:
  level: 2
  title: A replica has stopped replicating
  briefing: >
    You are on call for a MySQL primary, mysql-0, and its two replicas. The application reads from
    the replicas. Several maintenance jobs run at this hour. Wait for the page, then get both
    replicas up to date again. The user `repl` may replicate and clone, with the password `secret`.
  runbook: replication-stopped
  pages: [ReplicationStopped]
  debrief: >
    A stopped replica keeps serving stale reads, and its `Seconds_Behind_Source` is NULL, so a lag
    alert misses it. Read `Last_IO_Error` and `Last_SQL_Error` before you choose a repair: a thread
    without an error only needs to be started.
  causes:
    - name: receiver
      debrief: >
        A job stopped the receiver thread and did not start it again. `Replica_IO_Running` was `No`
        without an error, and the primary still had the binary logs, so `START REPLICA` was enough.
    - name: applier
      debrief: >
        A job stopped the applier thread and did not start it again. `Replica_SQL_Running` was `No`
        without an error. The relay log kept growing, and `START REPLICA` applied it.
    - name: purged
      debrief: >
        A job paused the receiver for 30 seconds while another purged the binary logs of the
        primary. The transactions that the replica needed were gone, which is error 1236. No restart
        brings them back. The replica needed a new copy of the data, with `CLONE INSTANCE`, or a
        source that still had them, such as the other replica.
