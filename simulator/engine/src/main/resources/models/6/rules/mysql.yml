# Alerts for the connections, locks and commits of MySQL servers.
# The exporter cannot connect to a server that is out of connections, so gauges use last_over_time.
# The last scrape of a killed server can catch a brief wait, so idelta checks the scrape before it.
groups:
- name: mysql
  interval: 15s
  rules:
  - alert: MysqlUnreachable
    expr: mysql_up == 0
    for: 30s
    labels: {severity: page, team: data-platform}
    annotations:
      summary: "MySQL on {{ $labels.instance }} is down, frozen or out of connections"
      remedy: check the process, then connect as an administrator and run SHOW PROCESSLIST
  - alert: MysqlConnectionsNearLimit
    expr: |
      last_over_time(mysql_global_status_threads_connected[5m])
      / last_over_time(mysql_global_variables_max_connections[5m]) > 0.75
    for: 1m
    labels: {severity: warn, team: data-platform}
    annotations:
      summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its connections"
      remedy: find the user in SHOW PROCESSLIST, lock the account and kill its connections
  - alert: MysqlRowLockWaits
    expr: |
      mysql_global_status_innodb_row_lock_current_waits > 0
      or last_over_time(mysql_global_status_innodb_row_lock_current_waits[5m])
      > clamp_min(idelta(mysql_global_status_innodb_row_lock_current_waits[5m]), 0)
    for: 30s
    labels: {severity: page, team: data-platform}
    annotations:
      summary: "{{ $value }} statements on {{ $labels.instance }} are waiting for row locks"
      remedy: kill the blocking connection that sys.innodb_lock_waits names
  - alert: MysqlSlowQueries
    expr: rate(mysql_global_status_slow_queries[1m]) > 0.1
    for: 90s
    labels: {severity: warn, team: data-platform}
    annotations:
      summary: "{{ $value | humanize }} statements per second are slow on {{ $labels.instance }}"
      remedy: check their state in SHOW PROCESSLIST
  # A stalled disk leaves a sync pending. A full one does not, but it blocks SHOW BINARY LOGS, so
  # the series of --collect.binlog_size disappear.
  - record: instance:mysql_binlog_blocked:bool
    expr: |
      (mysql_global_variables_log_bin == 1 unless mysql_binlog_size_bytes)
      and on (job) last_over_time(mysql_binlog_size_bytes[5m])
      or 0 * mysql_binlog_size_bytes
  - alert: MysqlCommitsStalled
    expr: |
      last_over_time(mysql_global_status_innodb_os_log_pending_fsyncs[5m]) > 0
      and idelta(mysql_global_status_innodb_os_log_fsyncs[5m]) == 0
      unless increase(mysql_global_status_innodb_os_log_fsyncs[1m]) > 0
      or instance:mysql_binlog_blocked:bool == 1
      or last_over_time(instance:mysql_binlog_blocked:bool[5m]) == 1
      and idelta(instance:mysql_binlog_blocked:bool[5m]) == 0
    for: 30s
    labels: {severity: page, team: data-platform}
    annotations:
      summary: "Commits on {{ $labels.instance }} are waiting for a full or stalled disk"
      remedy: check df; PURGE BINARY LOGS needs some free space, so delete a file first
  - alert: MysqlReplicaLag
    expr: (mysql_slave_status_seconds_behind_master or mysql_slave_status_seconds_behind_source) > 10
    for: 15s
    labels: {severity: page, team: data-platform}
    annotations:
      summary: "{{ $labels.instance }} is {{ $value | humanizeDuration }} behind its source"
      remedy: check SQL_Delay and the state of the applier in SHOW REPLICA STATUS
