runbook: mysql-disk
symptom: MySQL commits do not finish
alerts: [MysqlCommitsStalled]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Check the space on the primary, and what uses it
  why: The primary is the server that is not read-only.
  run: ssh $NODE 'df -h /var/lib/mysql; sudo du -ah /var/lib/mysql'
  done: { typed: du -ah }
  choose: [binary logs, another file, a file to keep, free space]
- do: Compare the retention with that of another server
  if: binary logs
  why: A retention of 0 keeps the logs forever.
  run: for n in $NODE $OTHER; do mysql -h $n -Nse 'SELECT @@binlog_expire_logs_seconds'; done
  done: { typed: binlog_expire_logs_seconds }
- do: Restore the retention and purge what is older
  if: binary logs
  why: >-
    PURGE itself hangs on a full disk, so delete the oldest log by hand first, but never the newest. Purge
    at once, before the waiting commits take the space. A replica that still needs a deleted log stops
    with error 1236, so check their lag.
    In a drill, claim binlog-retention.
  run: ssh $NODE "sudo rm $OLDEST && mysql -e 'PURGE BINARY LOGS BEFORE NOW() - INTERVAL $KEEP SECOND; SET PERSIST binlog_expire_logs_seconds = $KEEP'"
  done: { did: chaos mysql purge-binlogs }
- do: Delete the file, if it does not belong to MySQL
  if: another file
  why: In a drill, claim disk-full.
  run: ssh $NODE sudo rm $FILE
  done: { did: chaos host remove }
- do: Move the file to another disk, if someone may need it
  if: a file to keep
  why: In a drill, claim disk-full.
  run: ssh $NODE sudo mv $FILE /var/tmp/
  done: { did: chaos host move }
- do: Check what the commits wait for
  if: free space
  run: mysql -h $NODE -e 'SELECT state, count(*) FROM information_schema.processlist GROUP BY state'
  done: { typed: group by state }
  choose: [handler commit, semi-sync ACK]
- do: Check the disk
  if: handler commit
  run: runbook slow-disk
  done: { typed: runbook slow-disk }
- do: Check the path to the replicas
  if: semi-sync ACK
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Make room for the replicas to connect
  if: semi-sync ACK
  why: The waiting commits hold every connection, so a replica gets error 1040.
  run: mysql -h $NODE -e 'SET GLOBAL max_connections = 1000'
  done: { did: chaos mysql set-global }
- do: Verify that commits resume
  why: MySQL retries them once a minute.
  run: promql 'rate(mysql_global_status_innodb_os_log_fsyncs[1m])'
  done: { promql: 'min(mysql_up) == 1 and min(rate(mysql_global_status_innodb_os_log_fsyncs[1m])) > 0' }
