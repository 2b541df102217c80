name: statements-wait
description: Statements queue up on a MySQL server. Release them.
start: 2026-11-09T10:20:00Z
duration: 3m

topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }

replication: { server: { maxConnections: 1000 } }

workloads:
  - name: orders
    target: replicas
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { one: 1, write: 1 }
    start: 5s

timeline:
  - { id: switchover, benign: true, at: 10s, fault: chaos replication promote --node 1 }
  - id: row-locks
    cause: row-locks
    at: [40s, 90s]
    fault: chaos mysql long-transaction --rows 80% --nodes leader/role:mysql
  - id: metadata-lock
    cause: metadata-lock
    at: [40s, 90s]
    fault: chaos mysql metadata-lock --nodes leader/role:mysql
  - id: stalled-disk
    cause: stalled-disk
    at: [40s, 90s]
    fault: chaos node disk --fault stall --nodes leader/role:mysql
  - id: full-disk
    cause: full-disk
    at: [40s, 90s]
    fault: chaos node disk --fault full --nodes leader/role:mysql

drill:
  level: 2
  title: Statements are waiting
  briefing: >
    You are on call for a MySQL primary and its two replicas. Any of the three servers can be the
    primary. The application shares them with a few internal jobs, which may be interrupted. Wait
    for the page, then get the statements moving again.
  runbook: lock-waits
  pages: [RequestsUnanswered, MysqlUnreachable]
  missingAlerts:
    - MysqlRowLockWaits
    - MysqlCommitsStalled
    - HostDiskSaturated
    - HostDiskFull
    - MysqlSlowQueries
  perJobAlerts: true
  debrief: >
    The busy threads in the process list are the victims, and their state says what they wait for. A
    thread that holds locks is asleep, so `KILL QUERY` has nothing to interrupt, and `KILL` rolls
    its transaction back. A restart does that too, but it drops every other connection.
  causes:
    - name: row-locks
      debrief: >
        A batch job left a transaction open on the primary. Writes to its rows waited and then
        failed with error 1205, while reads were not affected. `sys.innodb_lock_waits` named its
        connection.
    - name: metadata-lock
      debrief: >
        An `ALTER TABLE` waited for an idle transaction, and every later statement waited behind it.
        `sys.innodb_lock_waits` was empty, but `sys.schema_table_lock_waits` named the idle
        connection.
    - name: stalled-disk
      debrief: >
        The primary's disk completed no writes, so commits queued up without any idle blocker.
        `iostat -x` showed it, and the data center had to replace the disk.
    - name: full-disk
      debrief: >
        A stray file had filled the primary's disk, and MySQL waits for space instead of failing a
        commit. `df -h` showed it, and the commits continued once the file was deleted.
