name: mysql-unreachable
description: Monitoring cannot connect to a MySQL server. Restore access.
start: 2026-11-12T16:45:00Z
duration: 3m

topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }

replication: { server: { maxConnections: 30 } }

workloads:
  - name: orders
    target: replicas
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { write: 1 }
    start: 5s

timeline:
  - { id: switchover, benign: true, at: 10s, fault: chaos replication promote --node 1 }
  - id: leak
    cause: leak
    at: [40s, 90s]
    fault: chaos mysql connection-leak --rate 20/s --nodes 1/role:mysql
  - id: frozen
    cause: frozen
    at: [40s, 90s]
    fault: chaos node pause --nodes follower/role:mysql
  - id: metadata-lock
    cause: metadata-lock
    at: [40s, 90s]
    fault: chaos mysql metadata-lock --nodes leader/role:mysql
  - id: row-locks
    cause: row-locks
    at: [40s, 90s]
    fault: chaos mysql long-transaction --nodes leader/role:mysql

drill:
  level: 2
  title: MySQL accepts no connections
  briefing: >
    You are on call for a MySQL primary and its two replicas. Any of the three servers can be the
    primary. The application connects as `app` and the replicas as `repl`. Other users are internal
    jobs, which can wait until tomorrow. Wait for the page, then make every server accept
    connections again, and keep it that way.
  runbook: mysql-unreachable
  pages: [MysqlUnreachable, RequestsUnanswered]
  missingAlerts:
    - MysqlConnectionsNearLimit
    - MysqlRowLockWaits
    - MysqlCommitsStalled
    - HostDiskSaturated
    - PodNotReady
  perJobAlerts: true
  debrief: >
    `mysql_up` is 0 whenever the exporter cannot run its query, which does not mean that the server
    is down. MySQL reserves one connection for an administrator, so try to connect first.
  causes:
    - name: leak
      debrief: >
        A reporting job opened connections and never closed them, until the server refused new ones
        with error 1040. Killing them, raising `max_connections` or restarting only buys seconds.
        Lock the account first and then kill its connections, or ask the application team to stop
        the job.
    - name: frozen
      debrief: >
        The server process of a replica was stopped by a signal, so even an administrator got no
        answer. `ps` showed it in state T, and `kill -CONT` resumed it.
    - name: metadata-lock
      debrief: >
        The application held the connections, and all of them waited behind an `ALTER TABLE` that
        waited for an idle transaction. Locking the application's account would have been an outage.
        `sys.schema_table_lock_waits` named the one connection to kill.
    - name: row-locks
      debrief: >
        The application held the connections, and all of them waited for the rows of an idle batch
        transaction. A higher limit would only have lengthened the queue. `sys.innodb_lock_waits`
        named the one connection to kill.
