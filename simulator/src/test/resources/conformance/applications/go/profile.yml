promql_mode: 2
evaluation_interval: 5s
scrape_interval: 5s
jobs:
  service:
    job_name: '${service}'
    # A binding cannot export the sum of a duration on its own.
    metric_relabel_configs:
      - { source_labels: [__name__], regex: (go_sql_wait_duration_seconds)_sum, target_label: __name__, replacement: '${1}_total' }
metrics:
  - { preset: haproxy }
  - name: payment_calls_total
    signal: call_duration
    where: { peer: payments }
    labels: { result: { from: "${status}", map: { 2..: ok, .*: error } } }
  - { preset: prometheus, services: [orders, payments] }
  - { name: go_sql_in_use_connections, signal: pool_active, labels: { db_name: orders } }
  - { name: go_sql_max_open_connections, signal: pool_max, labels: { db_name: orders } }
  - { name: go_sql_wait_duration_seconds, signal: pool_wait_duration, type: summary, labels: { db_name: orders } }
