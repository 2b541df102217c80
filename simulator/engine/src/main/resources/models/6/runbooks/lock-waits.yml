runbook: lock-waits
symptom: MySQL statements wait for locks
alerts: [MysqlRowLockWaits, MysqlSlowQueries]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Find the connection that blocks the others
  why: A waiting statement also blocks those behind it, so take the one that blocks the most. If the page names no server, start with the one that is not read-only.
  run: mysql -h $NODE -e 'SELECT blocking_pid, count(*) FROM sys.innodb_lock_waits GROUP BY blocking_pid ORDER BY 2 DESC LIMIT 3'
  done: { typed: innodb_lock_waits }
  choose: [row lock, no rows]
- do: Check whose it is
  if: row lock
  run: mysql -h $NODE -e "SELECT id, user, command, time FROM information_schema.processlist WHERE id = $ID"
  done: { typed: processlist }
- do: Kill the connection
  if: row lock
  why: KILL QUERY does not end an idle transaction. In a drill, claim long-transaction.
  run: mysql -h $NODE -e "KILL $ID"
  done: { did: chaos mysql kill }
- do: Verify that the alert has resolved
  if: row lock
  run: alerts
  done: { resolved: MysqlRowLockWaits }
- do: Count the threads in each state
  if: no rows
  run: mysql -h $NODE -e 'SELECT state, count(*) FROM information_schema.processlist GROUP BY state'
  done: { typed: group by state }
  choose: [metadata lock, semi-sync ACK, handler commit]
- do: Find the transaction that the schema change waits for
  if: metadata lock
  why: All other statements on the table queue behind the ALTER TABLE, which is itself listed as a blocker.
  run: mysql -h $NODE -e "SELECT waiting_pid, blocking_pid, blocking_account FROM sys.schema_table_lock_waits WHERE waiting_lock_type = 'EXCLUSIVE' AND blocking_pid <> waiting_pid"
  done: { typed: schema_table_lock_waits }
- do: Kill that connection
  if: metadata lock
  why: If its transaction must finish, cancel the ALTER TABLE on the primary with KILL QUERY instead. In a drill, claim metadata-lock.
  run: mysql -h $NODE -e "KILL $ID"
  done: { did: chaos mysql kill }
- do: Stop waiting for acknowledgments, if no replica can be restored soon
  if: semi-sync ACK
  why: Until you turn it on again or the server restarts, a failover can lose acknowledged writes.
  run: mysql -h $NODE -e 'SET GLOBAL rpl_semi_sync_source_enabled = OFF'
  done: { did: chaos mysql set-global }
- do: Check the disk
  if: handler commit
  why: If df -h shows that it is full, follow the runbook mysql-disk instead.
  run: runbook slow-disk
  done: { typed: runbook slow-disk }
