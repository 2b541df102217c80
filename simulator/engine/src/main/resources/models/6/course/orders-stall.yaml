name: orders-stall
description: Writes to a healthy PostgreSQL primary time out. Get them moving again.
start: 2026-11-10T14:30:00Z
duration: 3m

topology:
  nodes:
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }

postgres:
  pgbouncer: { enabled: true, poolSize: 3 }

workloads:
  - name: orders
    target: postgres
    open: { rate: 4/s, sessions: 20 }
    keys: { count: 50 }
    mix: { write: 1 }
    requests: { timeout: 5s }
    start: 5s

timeline:
  - { id: switchover, benign: true, at: 15s, fault: chaos patroni switchover }
  - id: lock-queue
    cause: lock-queue
    at: [60s, 100s]
    fault: chaos postgres lock-queue
  - id: open-transaction
    cause: open-transaction
    at: [60s, 100s]
    fault: chaos postgres idle-transaction --rows 90%
  - id: table-rewrite
    cause: table-rewrite
    at: [60s, 100s]
    fault: chaos postgres migration --takes 2h
  - id: bad-plan
    cause: bad-plan
    at: [60s, 100s]
    fault: chaos postgres bad-plan --takes 3s
  - id: busy-disk
    cause: busy-disk
    at: [60s, 100s]
    fault: chaos host io-hog --depth 1024 --nodes leader/role:postgres
  - id: stalled-disk
    cause: stalled-disk
    at: [60s, 100s]
    fault: chaos node disk --fault stall --nodes leader/role:postgres

drill:
  level: 2
  title: Orders are not being saved
  briefing: >
    You are on call for three PostgreSQL servers that Patroni manages, each behind PgBouncer. The
    application shares the database and its hosts with batch jobs and schema changes, which may be
    interrupted. Wait for the page, then restore writes.
  runbook: postgres-locks
  pages: [PgbouncerClientsWaiting, RequestsUnanswered]
  missingAlerts:
    - PostgresLockWaits
    - PostgresTableLocked
    - PostgresIdleInTransaction
    - PostgresLongQuery
    - PostgresTableScans
    - HostDiskSaturated
  perJobAlerts: true
  debrief: >
    Patroni does not check whether statements finish, so `patronictl list` stays healthy. The
    clients that wait for the pool are victims, and a larger pool only moves the queue.
    `pg_stat_activity` shows what the statements wait for, and `pg_blocking_pids()` leads to the
    head of a lock queue.
  stakeholders:
    - from: Network team
      kind: wrong-lead
      text: Could a firewall rule be keeping the application from the database?
  causes:
    - name: lock-queue
      debrief: >
        A batch job had read the table and left its transaction open. That was harmless until a
        quick `ALTER TABLE` waited for it, and every later statement waited behind the `ALTER
        TABLE`. Ending either session released the queue. A `lock_timeout` on the schema change
        would have prevented it.
    - name: open-transaction
      debrief: >
        A batch job had updated most rows and left its transaction open. It ran no statement, so
        `pg_cancel_backend` had no effect, and `pg_terminate_backend` had to roll it back.
    - name: table-rewrite
      debrief: >
        An `ALTER TABLE` changed the type of a column, and held an exclusive lock while it rewrote
        the table. `pg_cancel_backend` rolled it back.
    - name: bad-plan
      debrief: >
        No session was blocked. The planner had switched to scanning the table, as the rising
        `seq_scan` in `pg_stat_user_tables` showed, and the slow statements occupied the pool.
        `ANALYZE` restored the plan.
    - name: busy-disk
      debrief: >
        No session held a lock for long. A maintenance job saturated the primary's disk, so commits
        waited for their WAL to be synced. `ps` showed the job in state D.
    - name: stalled-disk
      debrief: >
        The primary's disk completed no writes, although no other process used it. `iostat -x`
        showed it, and the data center had to replace the disk.
