# Unit tests for mysql.yml.
# Also runs with: promtool test rules mysql.yml
rule_files: [../mysql.yml]
evaluation_interval: 15s
tests:
- name: commits wait for a full disk with no sync pending, until the connections run out
  interval: 15s
  input_series:
  - {series: 'mysql_up{instance="db-0"}', values: '1x7 0x7 1x8'}
  - series: 'mysql_info_schema_processlist_threads{instance="db-0",command="query",state="waiting_for_handler_commit"}'
    values: '_x2 2x5 stale'
  - series: 'mysql_info_schema_processlist_seconds{instance="db-0",command="query",state="waiting_for_handler_commit"}'
    values: '_x2 0+30x5 stale'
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

- name: many short commits are no stall
  interval: 15s
  input_series:
  - {series: 'mysql_up{instance="db-0"}', values: '1x12'}
  - series: 'mysql_info_schema_processlist_threads{instance="db-0",command="query",state="waiting_for_handler_commit"}'
    values: '50x12'
  - series: 'mysql_info_schema_processlist_seconds{instance="db-0",command="query",state="waiting_for_handler_commit"}'
    values: '100x12'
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
