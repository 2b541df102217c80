# Example rules with known defects. Most never fire, always fire or fire late: `skew check
# as-printed` explains why, and tests/findings.yml shows the time to detect. For working rules,
# see truth-health.yml and async-health.yml.
groups:
- name: truth_health
  interval: 15s
  rules:
  - alert: SplitBrainDetected
    expr: |
      count(count by (partition_id) (
        up{job="etcd"} == 1
      )) > 1
    for: 30s

  - alert: ReplicationLagHigh
    expr: |
      max(mysql_slave_lag_seconds) > 5
    for: 5m

  - alert: ConflictRateHigh
    expr: |
      rate(conflicts_total[5m]) > 100
    for: 10m

- name: clock_skew
  interval: 15s
  rules:
  - alert: ClockSkewHigh
    expr: abs(node_ntp_offset_seconds) > 0.2
    for: 5m
    annotations:
      summary: "Clock skew {{ $value }}s on {{ $labels.instance }}"

# Informal conditions that use metric names no exporter provides.
- name: before_you_need_them
  interval: 15s
  rules:
  - alert: Clock_Skew_Critical
    expr: max(ntp_offset) > 0.5 # 500 ms
  - alert: Retry_Storm_Detected
    expr: retry_rate > baseline * 5
  - alert: Split_Brain_Active
    expr: leader_count > 1
  - alert: Timeout_Effectiveness_Low
    expr: success_rate < 0.7
  - alert: Message_Loss_Elevated
    expr: loss_rate > 0.001
  - alert: Clock_Drift_Trending
    expr: drift_rate > 0.00005 # 50 ppm

# Dashboard queries used as alerts. Without a threshold, they fire for every series.
- name: early_warning
  interval: 15s
  rules:
  - alert: MessageLatency
    expr: |
      histogram_quantile(0.99,
        sum(rate(http_request_duration_seconds_bucket[5m]))
        by (le, service, destination)
      )
  - alert: MessageLossRate
    expr: |
      rate(messages_sent_total[5m]) - rate(messages_received_total[5m])
      / rate(messages_sent_total[5m])
  - alert: RetryRateChange
    expr: |
      (rate(requests_total{retry="true"}[1m]) / rate(requests_total[1m]))
      / (rate(requests_total{retry="true"}[1h]) / rate(requests_total[1h]))
  - alert: StormAmplification
    expr: |
      sum(rate(requests_total[1m])) by (layer)
      / sum(rate(requests_total[1m] offset 5m)) by (layer)
