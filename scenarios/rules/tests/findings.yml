# Time to detect of as-printed.yml and upstream.yml for faults that start at 1m. The scrape and
# evaluation intervals are 15 s. A drill medal requires detection within 10 minutes.
# Also runs with: promtool test rules findings.yml
rule_files: [../as-printed.yml, upstream.yml]
evaluation_interval: 15s
tests:
- name: two of five members lose their leader but are still scraped
  interval: 15s
  input_series:
  - {series: 'up{job="etcd",instance="etcd-1"}', values: '1x160'}
  - {series: 'up{job="etcd",instance="etcd-2"}', values: '1x160'}
  - {series: 'up{job="etcd",instance="etcd-3"}', values: '1x160'}
  - {series: 'up{job="etcd",instance="etcd-4"}', values: '1x160'}
  - {series: 'up{job="etcd",instance="etcd-5"}', values: '1x160'}
  - {series: 'etcd_server_has_leader{job="etcd",instance="etcd-3"}', values: '1x160'}
  - {series: 'etcd_server_has_leader{job="etcd",instance="etcd-4"}', values: '1x3 0x156'}
  - {series: 'etcd_network_peer_sent_failures_total{job="etcd",instance="etcd-1",To="etcd-4"}', values: '0x4 10+10x155'}
  alert_rule_test:
  - {eval_time: 1m45s, alertname: etcdNoLeader, exp_alerts: []}
  - {eval_time: 2m, alertname: etcdNoLeader, exp_alerts: [{exp_labels: {job: etcd, instance: etcd-4}}]}
  - {eval_time: 40m, alertname: SplitBrainDetected, exp_alerts: []}
  - {eval_time: 40m, alertname: etcdInsufficientMembers, exp_alerts: []}
  - {eval_time: 40m, alertname: etcdMembersDown, exp_alerts: []}

- name: two members lose their leader and peer failures carry a label that up lacks
  interval: 15s
  input_series:
  - {series: 'up{job="etcd",instance="etcd-1"}', values: '1x160'}
  - {series: 'etcd_network_peer_sent_failures_total{job="etcd",instance="etcd-1",To="etcd-4",pod="a"}', values: '0x4 10+10x155'}
  alert_rule_test:
  - {eval_time: 21m, alertname: etcdMembersDown, exp_alerts: []}
  - {eval_time: 21m15s, alertname: etcdMembersDown, exp_alerts: [{exp_labels: {job: etcd, pod: a}}]}

- name: a replica is ten seconds behind
  interval: 15s
  input_series:
  - {series: 'mysql_slave_status_seconds_behind_master{instance="r-1"}', values: '0x3 10x156'}
  - {series: 'mysql_slave_status_sql_delay{instance="r-1"}', values: '0x160'}
  alert_rule_test:
  - {eval_time: 40m, alertname: ReplicationLagHigh, exp_alerts: []}
  - {eval_time: 40m, alertname: MySQLReplicationLag, exp_alerts: []}

- name: a replica is ten minutes behind
  interval: 15s
  input_series:
  - {series: 'mysql_slave_status_seconds_behind_master{instance="r-1"}', values: '0x3 600x156'}
  - {series: 'mysql_slave_status_sql_delay{instance="r-1"}', values: '0x160'}
  alert_rule_test:
  - {eval_time: 40m, alertname: ReplicationLagHigh, exp_alerts: []}
  - {eval_time: 1m45s, alertname: MySQLReplicationLag, exp_alerts: []}
  - {eval_time: 2m, alertname: MySQLReplicationLag, exp_alerts: [{exp_labels: {instance: r-1}}]}

- name: a replica stops and its lag series disappears
  interval: 15s
  input_series:
  - {series: 'mysql_slave_status_seconds_behind_master{instance="r-1"}', values: '0x3 stale'}
  - {series: 'mysql_slave_status_slave_sql_running{instance="r-1"}', values: '1x3 0x156'}
  alert_rule_test:
  - {eval_time: 2m45s, alertname: MySQLReplicationNotRunning, exp_alerts: []}
  - {eval_time: 3m, alertname: MySQLReplicationNotRunning, exp_alerts: [{exp_labels: {instance: r-1}}]}

- name: two hundred conflicts per second
  interval: 15s
  input_series:
  - {series: 'conflicts_total{job="store"}', values: '0x4 3000+3000x155'}
  alert_rule_test:
  - {eval_time: 13m30s, alertname: ConflictRateHigh, exp_alerts: []}
  - {eval_time: 13m45s, alertname: ConflictRateHigh, exp_alerts: [{exp_labels: {job: store}}]}

- name: a clock gains 50 ms per minute
  interval: 15s
  input_series:
  - {series: 'node_ntp_offset_seconds{instance="n-1"}', values: '0x3 0+0.0125x156'}
  - {series: 'node_timex_offset_seconds{instance="n-1"}', values: '0x3 0+0.0125x156'}
  - {series: 'node_timex_sync_status{instance="n-1"}', values: '1x3 0x156'}
  - {series: 'node_timex_maxerror_seconds{instance="n-1"}', values: '0x3 0+0.0075x156'}
  alert_rule_test:
  - {eval_time: 9m45s, alertname: ClockSkewHigh, exp_alerts: []}
  - eval_time: 10m
    alertname: ClockSkewHigh
    exp_alerts:
    - exp_labels: {instance: n-1}
      exp_annotations: {summary: "Clock skew 0.45000000000000023s on n-1"}
  - {eval_time: 12m, alertname: NodeClockSkewDetected, exp_alerts: []}
  - {eval_time: 12m15s, alertname: NodeClockSkewDetected, exp_alerts: [{exp_labels: {instance: n-1}}]}
  - {eval_time: 40m, alertname: NodeClockNotSynchronising, exp_alerts: []}

- name: a clock is stepped by five minutes
  interval: 15s
  input_series:
  - {series: 'node_ntp_offset_seconds{instance="n-1"}', values: '0x3 300x156'}
  alert_rule_test:
  - {eval_time: 5m45s, alertname: ClockSkewHigh, exp_alerts: []}
  - eval_time: 6m
    alertname: ClockSkewHigh
    exp_alerts:
    - exp_labels: {instance: n-1}
      exp_annotations: {summary: Clock skew 300s on n-1}
