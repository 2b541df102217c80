promql_mode: 2
evaluation_interval: 5s
scrape_interval: 5s
jobs:
  service: { job_name: '${service}' }
metrics:
  - { preset: haproxy }
  - name: payment_calls_total
    signal: call_duration
    where: { peer: payments }
    labels: { result: { from: "${status}", map: { 2..: ok, .*: error } } }
  - name: http_request_duration_seconds
    signal: request_duration
    labels: { method: "${method}", path: "${route}", status_code: "${status}" }
    buckets: [0.003, 0.03, 0.1, 0.3, 1.5, 10]
  - { preset: prom-client, services: [orders, payments] }
  - { name: pg_pool_active_count, signal: pool_active }
  - { name: pg_pool_waiting_count, signal: pool_pending }
