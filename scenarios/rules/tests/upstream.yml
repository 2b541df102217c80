# Alerts published by etcd, node_exporter and mysqld_exporter, with their original thresholds and
# durations. findings.yml compares them with as-printed.yml.
groups:
- name: etcd
  rules:
  - alert: etcdNoLeader
    expr: etcd_server_has_leader{job=~".*etcd.*"} == 0
    for: 1m
  - alert: etcdInsufficientMembers
    expr: |
      sum without (instance) (up{job=~".*etcd.*"} == bool 1)
      < (count without (instance) (up{job=~".*etcd.*"}) + 1) / 2
    for: 3m
  - alert: etcdMembersDown
    expr: |
      max without (endpoint) (
        sum without (instance) (up{job=~".*etcd.*"} == bool 0)
        or count without (To) (
          sum without (instance) (rate(etcd_network_peer_sent_failures_total{job=~".*etcd.*"}[120s]))
          > 0.01)
      ) > 0
    for: 20m
- name: node
  rules:
  - alert: NodeClockSkewDetected
    expr: |
      (node_timex_offset_seconds > 0.05 and deriv(node_timex_offset_seconds[5m]) >= 0)
      or (node_timex_offset_seconds < -0.05 and deriv(node_timex_offset_seconds[5m]) <= 0)
    for: 10m
  - alert: NodeClockNotSynchronising
    expr: |
      min_over_time(node_timex_sync_status[5m]) == 0 and node_timex_maxerror_seconds >= 16
    for: 10m
- name: mysql
  rules:
  - record: instance:mysql_slave_lag_seconds
    expr: mysql_slave_status_seconds_behind_master - mysql_slave_status_sql_delay
  - alert: MySQLReplicationLag
    expr: |
      instance:mysql_slave_lag_seconds > 30
      and on (instance) predict_linear(instance:mysql_slave_lag_seconds[5m], 120) > 0
    for: 1m
  - alert: MySQLReplicationNotRunning
    expr: mysql_slave_status_slave_io_running == 0 or mysql_slave_status_slave_sql_running == 0
    for: 2m
