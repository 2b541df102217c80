groups:
  - name: orders
    interval: 5s
    rules:
      - alert: AppErrors
        expr: |
          sum(rate(http_request_duration_seconds_count{job="orders", status_code=~"5.."}[1m]))
            / sum(rate(http_request_duration_seconds_count{job="orders"}[1m])) > 0.05
        for: 30s
        labels: { severity: critical }
      - alert: EdgeErrors
        expr: |
          sum(rate(haproxy_backend_http_responses_total{proxy="orders", code="5xx"}[1m]))
            / sum(rate(haproxy_backend_http_responses_total{proxy="orders"}[1m])) > 0.05
        for: 30s
        labels: { severity: critical }
      - alert: SlowP99
        expr: histogram_quantile(0.99, sum by (le) (rate(http_request_duration_seconds_bucket{job="orders"}[1m]))) > 1.5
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
        expr: sum(rate(http_request_duration_seconds_count{job="orders"}[1m])) < 3
        for: 30s
        labels: { severity: critical }
      - alert: PaymentCallsFailing
        expr: |
          sum(rate(payment_calls_total{job="orders", result="error"}[1m]))
            / sum(rate(payment_calls_total{job="orders"}[1m])) > 0.1
        for: 30s
        labels: { severity: critical }
      - alert: TrafficSpike
        expr: sum(rate(http_request_duration_seconds_count{job="orders"}[1m])) > 40
        for: 30s
        labels: { severity: warning }
      - alert: PoolSaturated
        expr: pg_pool_active_count{job="orders"} > 8
        for: 30s
        labels: { severity: warning }
      - alert: PoolWaits
        expr: pg_pool_waiting_count{job="orders"} > 5
        for: 30s
        labels: { severity: warning }
      - alert: EventLoopLag
        expr: nodejs_eventloop_lag_p99_seconds{job="orders"} > 0.5
        for: 30s
        labels: { severity: warning }
      - alert: HeapHigh
        expr: nodejs_heap_size_used_bytes{job="orders"} > 150e6
        for: 15s
        labels: { severity: warning }
