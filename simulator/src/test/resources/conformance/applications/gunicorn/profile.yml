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
  - name: flask_http_request_total
    signal: request_duration
    labels: { method: "${method}", endpoint: "${route}", status: "${status}" }
  - name: flask_http_request_duration_seconds
    signal: request_duration
    labels: { method: "${method}", endpoint: "${route}" }
    buckets: [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10]
  - { name: flask_http_requests_in_progress, signal: worker_busy }
  - { name: sqlalchemy_pool_checked_out, signal: pool_active }
  - { name: redis_key_size, signal: queue_depth, labels: { db: db0, key: celery } }
