runbook: mysql-disk
symptom: MySQL commits wait for disk space
alerts: [MysqlCommitsStalled]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Find what fills the data directory
  run: ssh $NODE 'df -h /var/lib/mysql; sudo du -ah /var/lib/mysql'
  done: { typed: du -ah }
  choose: [binary logs, another file]
- do: Compare the retention with that of another server
  if: binary logs
  why: A retention of 0 keeps the logs forever.
  run: for n in $NODE $OTHER; do mysql -h $n -Nse 'SELECT @@binlog_expire_logs_seconds'; done
  done: { typed: binlog_expire_logs_seconds }
- do: Restore the retention and purge what is older
  if: binary logs
  why: A replica that still needs a purged log stops with error 1236, so check their lag first.
  run: mysql -h $NODE -e "SET GLOBAL binlog_expire_logs_seconds = $KEEP; PURGE BINARY LOGS BEFORE NOW() - INTERVAL $KEEP SECOND"
  done: { did: chaos mysql purge-binlogs }
- do: Delete the file, if it does not belong to MySQL
  if: another file
  run: ssh $NODE sudo rm $FILE
  done: { did: chaos host free-disk }
- do: Verify that commits resume
  why: MySQL retries them once a minute.
  run: promql 'rate(mysql_global_status_innodb_os_log_fsyncs[1m])'
  done: { promql: 'max(mysql_global_status_innodb_os_log_pending_fsyncs) == 0 and min(mysql_up) == 1' }
