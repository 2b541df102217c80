groups:
  - name: orders
    interval: 5s
    rules:
      - alert: AppErrors
        expr: |
          sum(rate(flask_http_request_total{job="orders", endpoint=~"/orders.*", status=~"5.."}[1m]))
            / sum(rate(flask_http_request_total{job="orders", endpoint=~"/orders.*"}[1m])) > 0.05
        for: 30s
        labels: { severity: critical }
      - alert: EdgeErrors
        expr: |
          sum(rate(haproxy_backend_http_responses_total{proxy="orders", code="5xx"}[1m]))
            / sum(rate(haproxy_backend_http_responses_total{proxy="orders"}[1m])) > 0.05
        for: 30s
        labels: { severity: critical }
      - alert: SlowP99
        expr: histogram_quantile(0.99, sum by (le) (rate(flask_http_request_duration_seconds_bucket{job="orders", endpoint=~"/orders.*"}[1m]))) > 1
        for: 30s
        labels: { severity: critical }
      - alert: InstanceDown
        expr: up{job=~"orders|payments"} == 0
        for: 30s
        labels: { severity: critical }
      - alert: ServerDown
        expr: haproxy_server_status{proxy="orders", state="DOWN"} == 1
        for: 30s
        labels: { severity: warning }
      - alert: BackendDown
        expr: haproxy_backend_active_servers{proxy="orders"} == 0
        for: 15s
        labels: { severity: critical }
      - alert: TrafficDrop
        expr: sum(rate(flask_http_request_total{job="orders", endpoint=~"/orders.*"}[1m])) < 3
        for: 30s
        labels: { severity: critical }
      - alert: PaymentCallsFailing
        expr: |
          sum(rate(payment_calls_total{job="orders", result="error"}[1m]))
            / sum(rate(payment_calls_total{job="orders"}[1m])) > 0.1
        for: 30s
        labels: { severity: critical }
      - alert: WorkersBusy
        expr: flask_http_requests_in_progress{job="orders"} / 4 > 0.7
        for: 30s
        labels: { severity: warning }
      - alert: PoolHigh
        expr: sqlalchemy_pool_checked_out{job="orders"} / (4 * 5) > 0.8
        for: 30s
        labels: { severity: warning }
      - alert: QueueBacklog
        expr: redis_key_size{job="redis", key="celery"} > 50
        for: 30s
        labels: { severity: warning }
      - alert: MemoryHigh
        expr: process_resident_memory_bytes{job="orders"} > 400e6
        for: 15s
        labels: { severity: warning }
