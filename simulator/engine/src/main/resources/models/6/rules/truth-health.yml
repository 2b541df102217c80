# Alerts for quorums, replication lag, forks, Byzantine nodes, conflicts and version skew.
# Severity warn notifies the team; severity page pages the on-call engineer. The remedy annotation
# suggests the first mitigation.
groups:
- name: write_quorum
  interval: 15s
  rules:
  # etcd reports a lost quorum as a gRPC code, the quorum store as a result label.
  - record: job:writes_failed:ratio_rate2m
    expr: |
      sum by (job) (rate(grpc_server_handled_total{grpc_service="etcdserverpb.KV",
          grpc_method=~"Put|Txn|DeleteRange", grpc_code=~"Unavailable|DeadlineExceeded"}[2m]))
      / sum by (job) (rate(grpc_server_handled_total{grpc_service="etcdserverpb.KV",
          grpc_method=~"Put|Txn|DeleteRange"}[2m]))
      or sum by (job) (rate(quorum_writes_total{result!="ok"}[2m]))
      / sum by (job) (rate(quorum_writes_total[2m]))
  - alert: WriteQuorumFailures
    expr: job:writes_failed:ratio_rate2m > 0.005
    for: 30s
    labels: {severity: warn, team: infrastructure}
    annotations: &writes
      summary: "{{ $value | humanizePercentage }} of writes to {{ $labels.job }} fail to reach quorum"
      remedy: increase timeout
  - alert: WriteQuorumFailures
    expr: job:writes_failed:ratio_rate2m > 0.01
    for: 30s
    labels: {severity: page, team: infrastructure}
    annotations: *writes

- name: consistency_lag
  interval: 15s
  rules:
  # An overloaded replica also misses scrapes, so use the last reported lag.
  # The second name of each metric is that of MySQL 8.4.
  - alert: ConsistencyLagHigh
    expr: |
      quantile by (job) (0.99, last_over_time(mysql_slave_status_seconds_behind_master[2m])
          or last_over_time(mysql_slave_status_seconds_behind_source[2m])) > 3
    for: 1m
    labels: {severity: warn, team: data-platform}
    annotations: &lag
      summary: "Replicas of {{ $labels.job }} are {{ $value | humanizeDuration }} behind"
      remedy: scale read replicas
  - alert: ConsistencyLagHigh
    expr: |
      quantile by (job) (0.99, last_over_time(mysql_slave_status_seconds_behind_master[2m])
          or last_over_time(mysql_slave_status_seconds_behind_source[2m])) > 5
    for: 1m
    labels: {severity: page, team: data-platform}
    annotations: *lag
  # A stopped replica exports no lag series, so it needs its own alert.
  - alert: ReplicationStopped
    expr: |
      mysql_slave_status_slave_sql_running == 0 or mysql_slave_status_slave_io_running == 0
      or mysql_slave_status_replica_sql_running == 0 or mysql_slave_status_replica_io_running == 0
    for: 30s
    labels: {severity: page, team: data-platform}
    annotations:
      summary: "{{ $labels.instance }} has stopped replicating"
      remedy: read the last error in SHOW REPLICA STATUS; then start the replica or re-seed it

- name: fork
  interval: 15s
  rules:
  # A partitioned member is still scraped, so up stays 1. A member that is down or paused exports
  # no etcd_server_has_leader series. Check both.
  - alert: MemberWithoutLeader
    expr: up{job="etcd"} == 0 or etcd_server_has_leader == 0
    for: 30s
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "{{ $labels.instance }} is down or has no leader"
      remedy: halt non-critical writes
  - alert: ForkDetected
    expr: sum by (job) (etcd_server_is_leader) > 1
    labels: {severity: warn, team: infrastructure}
    annotations: &fork
      summary: "{{ $value }} members of {{ $labels.job }} claim leadership"
      remedy: halt non-critical writes
  - alert: ForkDetected
    expr: sum by (job) (etcd_server_is_leader) > 2
    labels: {severity: page, team: infrastructure}
    annotations: *fork

- name: byzantine
  interval: 15s
  rules:
  # A majority quarantines a Byzantine node, and every member exports that decision.
  - alert: ByzantineNode
    expr: count by (job) (count by (job, node) (quarantined_node)) > 0
    labels: {severity: warn, team: security}
    annotations: &byzantine
      summary: "Byzantine nodes quarantined in {{ $labels.job }}: {{ $value }}"
      remedy: quarantine node
  - alert: ByzantineNode
    expr: count by (job) (count by (job, node) (quarantined_node)) > 1
    labels: {severity: page, team: security}
    annotations: *byzantine

- name: conflicts
  interval: 15s
  rules:
  - alert: ManualConflicts
    expr: sum by (job) (increase(conflicts_manual_total[1d])) > 10
    labels: {severity: warn, team: data-platform}
    annotations: &conflicts
      summary: "{{ $value | humanize }} conflicts in {{ $labels.job }} required a manual merge in the last 24h"
      remedy: review merge logic
  - alert: ManualConflicts
    expr: sum by (job) (increase(conflicts_manual_total[1d])) > 50
    labels: {severity: page, team: data-platform}
    annotations: *conflicts
  - alert: ConflictRateHigh
    expr: sum by (job) (rate(conflicts_total[1m])) > 100
    for: 30s
    labels: {severity: page, team: data-platform}
    annotations:
      summary: "{{ $labels.job }} has {{ $value | humanize }} conflicts per second"
      remedy: review merge logic

- name: versions
  interval: 15s
  rules:
  # Two versions are normal during a rollout, but not for 30 minutes.
  - alert: VersionSkew
    expr: count by (job) (count by (job, app_version) (app_info)) > 1
    for: 30m
    labels: {severity: warn, team: release-engineering}
    annotations:
      summary: "{{ $labels.job }} has been running {{ $value }} versions for 30 minutes"
      remedy: finish the deployment
