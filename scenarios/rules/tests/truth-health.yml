# Unit tests for truth-health.yml. Faults start at 1m and, except for version skew, are detected
# within two minutes.
# Also runs with: promtool test rules truth-health.yml
rule_files: [../truth-health.yml, ../etcd.yml]
evaluation_interval: 15s
tests:
- name: two of five members lose their leader
  interval: 15s
  input_series:
  - {series: 'etcd_server_has_leader{job="etcd",instance="etcd-3"}', values: '1x40'}
  - {series: 'etcd_server_has_leader{job="etcd",instance="etcd-4"}', values: '1x3 0x36'}
  alert_rule_test:
  - {eval_time: 1m15s, alertname: MemberWithoutLeader, exp_alerts: []}
  - eval_time: 1m30s
    alertname: MemberWithoutLeader
    exp_alerts:
    - exp_labels: {job: etcd, instance: etcd-4, severity: page, team: infrastructure}
      exp_annotations: {summary: etcd-4 is down or has no leader, remedy: halt non-critical writes}

- name: a member goes down and its series disappear
  interval: 15s
  input_series:
  - {series: 'up{job="etcd",instance="etcd-4"}', values: '1x3 0x36'}
  - {series: 'etcd_server_has_leader{job="etcd",instance="etcd-4"}', values: '1x3 stale'}
  alert_rule_test:
  - {eval_time: 1m15s, alertname: MemberWithoutLeader, exp_alerts: []}
  - eval_time: 1m30s
    alertname: MemberWithoutLeader
    exp_alerts:
    - exp_labels: {job: etcd, instance: etcd-4, severity: page, team: infrastructure}
      exp_annotations: {summary: etcd-4 is down or has no leader, remedy: halt non-critical writes}

- name: one write in fifty fails to reach quorum
  interval: 15s
  input_series:
  - {series: 'grpc_server_handled_total{job="etcd",grpc_service="etcdserverpb.KV",grpc_method="Put",grpc_code="OK"}', values: '0+980x40'}
  - {series: 'grpc_server_handled_total{job="etcd",grpc_service="etcdserverpb.KV",grpc_method="Put",grpc_code="Unavailable"}', values: '0x4 20+20x35'}
  alert_rule_test:
  - {eval_time: 1m30s, alertname: WriteQuorumFailures, exp_alerts: []}
  - eval_time: 3m
    alertname: WriteQuorumFailures
    exp_alerts:
    - exp_labels: {job: etcd, severity: warn, team: infrastructure}
      exp_annotations: {summary: 2% of writes to etcd fail to reach quorum, remedy: increase timeout}
    - exp_labels: {job: etcd, severity: page, team: infrastructure}
      exp_annotations: {summary: 2% of writes to etcd fail to reach quorum, remedy: increase timeout}

- name: replicas are ten seconds behind, then one stops
  interval: 15s
  input_series:
  - {series: 'mysql_slave_status_seconds_behind_master{job="mysql",instance="r-1"}', values: '0x3 10x15 stale'}
  - {series: 'mysql_slave_status_slave_sql_running{job="mysql",instance="r-1"}', values: '1x19 0x20'}
  alert_rule_test:
  - {eval_time: 1m45s, alertname: ConsistencyLagHigh, exp_alerts: []}
  - eval_time: 2m
    alertname: ConsistencyLagHigh
    exp_alerts:
    - exp_labels: {job: mysql, severity: warn, team: data-platform}
      exp_annotations: {summary: Replicas of mysql are 10s behind, remedy: scale read replicas}
    - exp_labels: {job: mysql, severity: page, team: data-platform}
      exp_annotations: {summary: Replicas of mysql are 10s behind, remedy: scale read replicas}
  - {eval_time: 7m, alertname: ConsistencyLagHigh, exp_alerts: []}
  - eval_time: 5m30s
    alertname: ReplicationStopped
    exp_alerts:
    - exp_labels: {job: mysql, instance: r-1, severity: page, team: data-platform}
      exp_annotations: {summary: r-1 has stopped replicating, remedy: read the last error in SHOW REPLICA STATUS; then start the replica or re-seed it}

- name: the same with the metric names of MySQL 8.4
  interval: 15s
  input_series:
  - {series: 'mysql_slave_status_seconds_behind_source{job="mysql",instance="r-1"}', values: '0x3 10x15 stale'}
  - {series: 'mysql_slave_status_replica_sql_running{job="mysql",instance="r-1"}', values: '1x19 0x20'}
  alert_rule_test:
  - {eval_time: 1m45s, alertname: ConsistencyLagHigh, exp_alerts: []}
  - eval_time: 2m
    alertname: ConsistencyLagHigh
    exp_alerts:
    - exp_labels: {job: mysql, severity: warn, team: data-platform}
      exp_annotations: {summary: Replicas of mysql are 10s behind, remedy: scale read replicas}
    - exp_labels: {job: mysql, severity: page, team: data-platform}
      exp_annotations: {summary: Replicas of mysql are 10s behind, remedy: scale read replicas}
  - {eval_time: 7m, alertname: ConsistencyLagHigh, exp_alerts: []}
  - eval_time: 5m30s
    alertname: ReplicationStopped
    exp_alerts:
    - exp_labels: {job: mysql, instance: r-1, severity: page, team: data-platform}
      exp_annotations: {summary: r-1 has stopped replicating, remedy: read the last error in SHOW REPLICA STATUS; then start the replica or re-seed it}

- name: two hundred conflicts per second
  interval: 15s
  input_series:
  - {series: 'conflicts_total{job="store"}', values: '0x4 3000+3000x35'}
  alert_rule_test:
  - {eval_time: 1m45s, alertname: ConflictRateHigh, exp_alerts: []}
  - eval_time: 2m15s
    alertname: ConflictRateHigh
    exp_alerts:
    - exp_labels: {job: store, severity: page, team: data-platform}
      exp_annotations: {summary: store has 200 conflicts per second, remedy: review merge logic}

- name: two nodes are Byzantine and three claim leadership
  interval: 15s
  input_series:
  - {series: 'quarantined_node{job="store",instance="n-1",node="n-4"}', values: '_x5 1x35'}
  - {series: 'quarantined_node{job="store",instance="n-1",node="n-5"}', values: '_x9 1x31'}
  - {series: 'etcd_server_is_leader{job="etcd",instance="e-1"}', values: '1x40'}
  - {series: 'etcd_server_is_leader{job="etcd",instance="e-2"}', values: '0x4 1x35'}
  - {series: 'etcd_server_is_leader{job="etcd",instance="e-3"}', values: '0x8 1x31'}
  promql_expr_test:
  - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
    eval_time: 1m
    exp_samples: []
  - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
    eval_time: 2m
    exp_samples:
    - {labels: '{alertname="ByzantineNode",severity="warn"}', value: 1}
    - {labels: '{alertname="ForkDetected",severity="warn"}', value: 1}
  - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
    eval_time: 4m
    exp_samples:
    - {labels: '{alertname="ByzantineNode",severity="warn"}', value: 1}
    - {labels: '{alertname="ByzantineNode",severity="page"}', value: 1}
    - {labels: '{alertname="ForkDetected",severity="warn"}', value: 1}
    - {labels: '{alertname="ForkDetected",severity="page"}', value: 1}

- name: a deployment stops halfway
  interval: 1m
  input_series:
  - {series: 'app_info{job="store",instance="store-0",app_version="v2.1.0"}', values: '1x45'}
  - {series: 'app_info{job="store",instance="store-1",app_version="v2.1.0"}', values: '1x4 stale'}
  - {series: 'app_info{job="store",instance="store-1",app_version="v2.2.0"}', values: '_x5 1x40'}
  alert_rule_test:
  - {eval_time: 34m, alertname: VersionSkew, exp_alerts: []}
  - eval_time: 36m
    alertname: VersionSkew
    exp_alerts:
    - exp_labels: {job: store, severity: warn, team: release-engineering}
      exp_annotations:
        summary: store has been running 2 versions for 30 minutes
        remedy: finish the deployment

- name: the fsyncs of one member take 400 ms
  interval: 15s
  input_series:
  - {series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="a"}', values: '0+4x20'}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="a"}', values: '0+10x20'}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="b"}', values: '0+0.1x20'}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="b"}', values: '0+10x20'}
  alert_rule_test:
  - eval_time: 2m
    alertname: EtcdFsyncSlow
    exp_alerts:
    - exp_labels: {instance: a, severity: page, team: infrastructure}
      exp_annotations:
        summary: WAL fsyncs of a take 400ms on average
        remedy: find what slows its disk, and move leadership to another member
