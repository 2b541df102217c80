runbook: lock-waits
symptom: MySQL statements wait for row locks
alerts: [MysqlRowLockWaits, MysqlSlowQueries]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Find the connection that blocks the others
  run: mysql -h $NODE -e 'SELECT blocking_pid, count(*) FROM sys.innodb_lock_waits GROUP BY blocking_pid'
  done: { typed: innodb_lock_waits }
- do: Check whose it is
  run: mysql -h $NODE -e "SELECT id, user, command, time FROM information_schema.processlist WHERE id = $ID"
  done: { typed: processlist }
- do: Kill the connection
  why: KILL QUERY does not end an idle transaction.
  run: mysql -h $NODE -e "KILL $ID"
  done: { did: chaos mysql kill }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: MysqlRowLockWaits }
