runbook: mysql-unreachable
symptom: a MySQL server refuses or ignores connections
alerts: [MysqlUnreachable, MysqlConnectionsNearLimit]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Connect as an administrator and count the connections of each user
  why: If the page names no host, query mysql_up. Try again after error 1040.
  run: mysql -h $NODE -e 'SELECT user, count(*) FROM information_schema.processlist GROUP BY user'
  done: { typed: processlist }
  choose: [a job has most, the application has most, no answer]
- do: Lock that account on the primary
  if: a job has most
  why: Otherwise the client replaces the connections that you kill. In a drill, claim connection-leak.
  run: mysql -h $PRIMARY -e "ALTER USER $ACCOUNT ACCOUNT LOCK"
  done: { did: chaos mysql lock-account }
- do: Kill its connections
  if: a job has most
  why: Only one connection is reserved for administrators, so two clients in a pipeline do not work.
  run: |
    mysql -h $NODE -Nse "SELECT id FROM information_schema.processlist WHERE user = '$ACCOUNT'" | sed 's/.*/KILL &;/' > /tmp/kill.sql
    mysql -h $NODE < /tmp/kill.sql
  done: { did: chaos mysql kill }
- do: Find what its statements wait for
  if: the application has most
  why: Each waiting statement holds a connection.
  run: runbook lock-waits
  done: { typed: runbook lock-waits }
- do: Check the state of the process
  if: no answer
  why: State T means stopped by a signal; kill -CONT resumes it without a restart. In a drill, claim pause.
  run: ssh $NODE ps aux | grep mysqld
  done: { typed: ps aux }
- do: Restart it, if you have not resumed it
  if: no answer
  run: ssh $NODE sudo systemctl restart mysql
  done: { did: chaos unit restart }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: MysqlUnreachable }
