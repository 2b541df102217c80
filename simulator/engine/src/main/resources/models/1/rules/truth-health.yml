# The truth page's alert table as rules that fire, over what the exporters of etcd and MySQL say.
# Each row has its two thresholds: warn goes to the team, page wakes someone. The remedy is the one
# that a scenario can apply by itself.
groups:
- name: write_quorum
  interval: 15s
  rules:
  # Members of the consensus group say by a code that they had no majority, the store by a result.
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
      summary: "{{ $value | humanizePercentage }} of the writes to {{ $labels.job }} find no quorum"
      remedy: increase timeout
  - alert: WriteQuorumFailures
    expr: job:writes_failed:ratio_rate2m > 0.01
    for: 30s
    labels: {severity: page, team: infrastructure}
    annotations: *writes

- name: consistency_lag
  interval: 15s
  rules:
  # A replica with no time for its source has none for the exporter either: what it said last counts.
  - alert: ConsistencyLagHigh
    expr: quantile by (job) (0.99, last_over_time(mysql_slave_status_seconds_behind_master[2m])) > 3
    for: 1m
    labels: {severity: warn, team: data-platform}
    annotations: &lag
      summary: "Replicas of {{ $labels.job }} are {{ $value | humanizeDuration }} behind"
      remedy: scale read replicas
  - alert: ConsistencyLagHigh
    expr: quantile by (job) (0.99, last_over_time(mysql_slave_status_seconds_behind_master[2m])) > 5
    for: 1m
    labels: {severity: page, team: data-platform}
    annotations: *lag
  # A replica that has stopped has no lag: its series ends when it matters most.
  - alert: ReplicationStopped
    expr: mysql_slave_status_slave_sql_running == 0 or mysql_slave_status_slave_io_running == 0
    for: 30s
    labels: {severity: page, team: data-platform}
    annotations:
      summary: "{{ $labels.instance }} replicates no more"
      remedy: scale read replicas

- name: fork
  interval: 15s
  rules:
  # A member that is cut off is scraped as before, so that up says nothing of it; one that is down
  # or frozen has no series that could say that it has no leader.
  - alert: MemberWithoutLeader
    expr: up{job="etcd"} == 0 or etcd_server_has_leader == 0
    for: 30s
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "{{ $labels.instance }} knows no leader"
      remedy: halt non-critical writes
  - alert: ForkDetected
    expr: sum by (job) (etcd_server_is_leader) > 1
    labels: {severity: warn, team: infrastructure}
    annotations: &fork
      summary: "{{ $value }} members of {{ $labels.job }} say that they lead"
      remedy: halt non-critical writes
  - alert: ForkDetected
    expr: sum by (job) (etcd_server_is_leader) > 2
    labels: {severity: page, team: infrastructure}
    annotations: *fork

- name: byzantine
  interval: 15s
  rules:
  # Who lies is put into quarantine by a majority, and every member knows of it.
  - alert: ByzantineNode
    expr: count by (job) (count by (job, node) (quarantined_node)) > 0
    labels: {severity: warn, team: security}
    annotations: &byzantine
      summary: "{{ $value }} of the members of {{ $labels.job }} said what the others deny"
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
      summary: "{{ $value | humanize }} conflicts of {{ $labels.job }} in a day need a person"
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
      summary: "{{ $labels.job }} has {{ $value | humanize }} conflicts a second"
      remedy: review merge logic

- name: versions
  interval: 15s
  rules:
  # Two are a deployment, if it ends.
  - alert: VersionSkew
    expr: count by (job) (count by (job, app_version) (app_info)) > 1
    for: 30m
    labels: {severity: warn, team: release-engineering}
    annotations:
      summary: "{{ $labels.job }} has run {{ $value }} versions side by side for half an hour"
      remedy: finish the deployment
