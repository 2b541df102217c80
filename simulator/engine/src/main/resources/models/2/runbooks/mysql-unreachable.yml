runbook: mysql-unreachable
symptom: a MySQL server refuses or ignores connections
alerts: [MysqlUnreachable, MysqlConnectionsNearLimit]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Connect as an administrator and count the connections of each user
  run: mysql -h $NODE -e 'SELECT user, count(*) FROM information_schema.processlist GROUP BY user'
  done: { typed: processlist }
  choose: [one user has most, no answer]
- do: Lock that account on the primary
  if: one user has most
  why: Otherwise the client replaces the connections that you kill.
  run: mysql -h $PRIMARY -e "ALTER USER $ACCOUNT ACCOUNT LOCK"
  done: { did: chaos mysql lock-account }
- do: Kill its connections
  if: one user has most
  run: mysql -h $NODE -Nse "SELECT id FROM information_schema.processlist WHERE user = '$ACCOUNT'" | sed 's/.*/KILL &;/' | mysql -h $NODE
  done: { did: chaos mysql kill }
- do: Check the state of the process
  if: no answer
  why: State T means stopped by a signal; kill -CONT resumes it without a restart.
  run: ssh $NODE ps aux | grep mysqld
  done: { typed: ps aux }
- do: Restart it, if you have not resumed it
  if: no answer
  run: ssh $NODE sudo systemctl restart mysql
  done: { did: chaos unit restart }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: MysqlUnreachable }
