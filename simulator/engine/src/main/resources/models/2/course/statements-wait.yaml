name: statements-wait
description: Statements queue up on a MySQL server. Release them.
start: 2026-11-09T10:20:00Z
duration: 3m

topology:
  regions: [zone-a, zone-b]
  nodes:
    - { role: mysql, count: 3, regions: [zone-a, zone-b, zone-b], version: 8.0.36 }
    - { role: client }

workloads:
  - name: orders
    target: replicas
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { one: 1, write: 1 }
    start: 5s

timeline:
  - id: primary
    cause: primary
    at: [40s, 90s]
    fault: chaos mysql long-transaction --rows 80% --nodes mysql-0
  - id: replica
    cause: replica
    at: [40s, 90s]
    fault: chaos mysql long-transaction --rows 80% --nodes 1/region:zone-b

drill:
  level: 1
  title: Statements are waiting
  briefing: >
    You are on call for a MySQL primary, mysql-0, and its two replicas. The application shares them
    with a few internal jobs, which may be interrupted. Wait for the page, then get the statements
    moving again.
  runbook: lock-waits
  pages: [MysqlRowLockWaits, RequestsUnanswered, MysqlReplicaLag, ConsistencyLagHigh, ReplicationStopped]
  debrief: >
    The busy threads in the process list are the victims. The thread that holds the locks is asleep,
    so `KILL QUERY` has nothing to interrupt. `sys.innodb_lock_waits` names it, and `KILL` rolls its
    transaction back. A restart does that too, but it drops every other connection.
  causes:
    - name: primary
      debrief: >
        A batch job left a transaction open on the primary. Writes to its rows waited and then
        failed with error 1205, while reads were not affected.
    - name: replica
      debrief: >
        A batch job left a transaction open on a replica. No client request failed, but the applier
        thread waited for the rows, so the replica served ever older data.
