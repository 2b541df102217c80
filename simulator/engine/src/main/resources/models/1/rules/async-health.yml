# The asynchrony page's alerts as rules that fire. Warn goes to the team, page wakes someone.
groups:
- name: clocks
  interval: 15s
  rules:
  # What a clock says against when it was asked. The kernel's own offset stops at half a second, so
  # that a clock that leapt by minutes looks nearly right there.
  - record: instance:clock_skew:seconds
    expr: node_time_seconds - timestamp(node_time_seconds)
  - alert: ClockSkewHigh
    expr: abs(instance:clock_skew:seconds) > 0.1
    for: 1m
    labels: {severity: warn, team: infrastructure}
    annotations: &skew
      summary: "The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} off"
      remedy: quarantine node
  - alert: ClockSkewHigh
    expr: abs(instance:clock_skew:seconds) > 0.5
    for: 30s
    labels: {severity: page, team: infrastructure}
    annotations: *skew
  - alert: ClockDriftTrending
    expr: abs(node_timex_frequency_adjustment_ratio - 1) > 0.00005
    for: 10m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "The clock of {{ $labels.instance }} drifts by more than 50 ppm"
      remedy: schedule maintenance of its time source
  - alert: ClockNotSynchronised
    expr: node_timex_sync_status == 0
    for: 5m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $labels.instance }} has lost its time source"
      remedy: schedule maintenance of its time source

- name: retries
  interval: 15s
  rules:
  - record: layer:requests_retried:ratio_rate1m
    expr: |
      sum by (layer) (rate(requests_total{retry="true"}[1m]))
      / sum by (layer) (rate(requests_total[1m]))
  # A storm that lasts becomes its own baseline: the share counts, and not how much it has grown.
  - alert: RetryStorm
    expr: layer:requests_retried:ratio_rate1m > 0.2
    for: 1m
    labels: {severity: warn, team: services}
    annotations: &storm
      summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.layer }} are retries"
      remedy: enable breakers
  - alert: RetryStorm
    expr: layer:requests_retried:ratio_rate1m > 0.5
    for: 30s
    labels: {severity: page, team: services}
    annotations: *storm

- name: leaders
  interval: 15s
  rules:
  - alert: SplitBrainActive
    expr: sum by (job) (etcd_server_is_leader) > 1
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "{{ $value }} members of {{ $labels.job }} say that they lead"
      remedy: halt non-critical writes

- name: messages
  interval: 15s
  rules:
  - alert: MessageLossElevated
    expr: |
      (sum(rate(messages_sent_total[5m])) - sum(rate(messages_received_total[5m])))
      / sum(rate(messages_sent_total[5m])) > 0.001
    for: 1m
    labels: {severity: warn, team: network}
    annotations: &loss
      summary: "{{ $value | humanizePercentage }} of all messages are lost"
      remedy: check the network
  - alert: MessageLossElevated
    expr: |
      (sum(rate(messages_sent_total[5m])) - sum(rate(messages_received_total[5m])))
      / sum(rate(messages_sent_total[5m])) > 0.01
    for: 1m
    labels: {severity: page, team: network}
    annotations: *loss

- name: timeouts
  interval: 15s
  rules:
  - alert: TimeoutEffectivenessLow
    expr: |
      1 - sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_per_try_timeout[5m]))
      / sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_total[5m])) < 0.7
    for: 2m
    labels: {severity: warn, team: services}
    annotations:
      summary: "Only {{ $value | humanizePercentage }} of the calls to {{ $labels.envoy_cluster_name }} come back in time"
      remedy: increase timeout
  - alert: LatencyHigh
    expr: |
      histogram_quantile(0.99, sum by (le, service, destination) (
        rate(http_request_duration_seconds_bucket[5m]))) > 1
    for: 1m
    labels: {severity: warn, team: services}
    annotations:
      summary: "One in a hundred calls from {{ $labels.service }} to {{ $labels.destination }} takes {{ $value | humanizeDuration }}"
      remedy: increase timeout
