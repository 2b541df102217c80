# Unit tests for mysql.yml.
# Also runs with: promtool test rules mysql.yml
rule_files: [../mysql.yml]
evaluation_interval: 15s
tests:
- name: commits wait for a full disk with no sync pending, until the connections run out
  interval: 15s
  input_series:
  - {series: 'mysql_global_variables_log_bin{instance="db-0"}', values: '1x7 stale _x7 1x8'}
  - {series: 'mysql_binlog_size_bytes{instance="db-0"}', values: '900x2 stale _x12 500x8'}
  alert_rule_test:
  - {eval_time: 1m, alertname: MysqlCommitsStalled, exp_alerts: []}
  - eval_time: 3m30s
    alertname: MysqlCommitsStalled
    exp_alerts:
    - exp_labels: {instance: db-0, severity: page, team: data-platform}
      exp_annotations:
        summary: Commits on db-0 are waiting for a full or stalled disk
        remedy: check df; PURGE BINARY LOGS needs some free space, so delete a file first
  - {eval_time: 4m15s, alertname: MysqlCommitsStalled, exp_alerts: []}

- name: an exporter without the collector is no stall
  interval: 15s
  input_series:
  - {series: 'mysql_global_variables_log_bin{instance="db-0"}', values: '1x12'}
  alert_rule_test:
  - {eval_time: 3m, alertname: MysqlCommitsStalled, exp_alerts: []}

- name: a sync stays pending on a stalled disk
  interval: 15s
  input_series:
  - {series: 'mysql_global_status_innodb_os_log_pending_fsyncs{instance="db-0"}', values: '0x3 1x12'}
  - {series: 'mysql_global_status_innodb_os_log_fsyncs{instance="db-0"}', values: '0+10x3 30x12'}
  alert_rule_test:
  - {eval_time: 1m15s, alertname: MysqlCommitsStalled, exp_alerts: []}
  - eval_time: 3m
    alertname: MysqlCommitsStalled
    exp_alerts:
    - exp_labels: {instance: db-0, severity: page, team: data-platform}
      exp_annotations:
        summary: Commits on db-0 are waiting for a full or stalled disk
        remedy: check df; PURGE BINARY LOGS needs some free space, so delete a file first

- name: a sync in progress at the last scrape of a killed server is no stall
  interval: 15s
  input_series:
  - {series: 'mysql_global_status_innodb_os_log_pending_fsyncs{instance="db-0"}', values: '0x3 1 stale'}
  - {series: 'mysql_global_status_innodb_os_log_fsyncs{instance="db-0"}', values: '0+10x4 stale'}
  alert_rule_test:
  - {eval_time: 3m, alertname: MysqlCommitsStalled, exp_alerts: []}

- name: a stalled disk is still reported when the connections run out
  interval: 15s
  input_series:
  - {series: 'mysql_global_status_innodb_os_log_pending_fsyncs{instance="db-0"}', values: '0x3 1 1 stale'}
  - {series: 'mysql_global_status_innodb_os_log_fsyncs{instance="db-0"}', values: '0+10x4 40 stale'}
  alert_rule_test:
  - eval_time: 3m
    alertname: MysqlCommitsStalled
    exp_alerts:
    - exp_labels: {instance: db-0, severity: page, team: data-platform}
      exp_annotations:
        summary: Commits on db-0 are waiting for a full or stalled disk
        remedy: check df; PURGE BINARY LOGS needs some free space, so delete a file first

- name: a server that is killed during a scrape has no full disk
  interval: 15s
  input_series:
  - {series: 'mysql_global_variables_log_bin{instance="db-0"}', values: '1x4 stale'}
  - {series: 'mysql_binlog_size_bytes{instance="db-0"}', values: '900x3 stale'}
  alert_rule_test:
  - {eval_time: 3m, alertname: MysqlCommitsStalled, exp_alerts: []}

- name: lock waits outlast the last scrape only if the one before also saw some
  interval: 15s
  input_series:
  - {series: 'mysql_global_status_innodb_row_lock_current_waits{instance="killed"}', values: '0x3 1 stale'}
  - {series: 'mysql_global_status_innodb_row_lock_current_waits{instance="full"}', values: '0x2 9 27 stale'}
  - {series: 'mysql_global_status_innodb_row_lock_current_waits{instance="released"}', values: '0x2 9 0 stale'}
  alert_rule_test:
  - eval_time: 3m
    alertname: MysqlRowLockWaits
    exp_alerts:
    - exp_labels: {instance: full, severity: page, team: data-platform}
      exp_annotations:
        summary: 27 statements on full are waiting for row locks
        remedy: kill the blocking connection that sys.innodb_lock_waits names
