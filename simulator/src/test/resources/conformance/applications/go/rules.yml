groups:
  - name: orders
    interval: 5s
    rules:
      - alert: AppErrors
        expr: |
          sum(rate(http_requests_total{job="orders", code=~"5.."}[1m]))
            / sum(rate(http_requests_total{job="orders"}[1m])) > 0.05
        for: 30s
        labels: { severity: critical }
      - alert: EdgeErrors
        expr: |
          sum(rate(haproxy_backend_http_responses_total{proxy="orders", code="5xx"}[1m]))
            / sum(rate(haproxy_backend_http_responses_total{proxy="orders"}[1m])) > 0.05
        for: 30s
        labels: { severity: critical }
      - alert: SlowP99
        expr: histogram_quantile(0.99, sum by (le) (rate(http_request_duration_seconds_bucket{job="orders"}[1m]))) > 1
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
        expr: sum(rate(http_requests_total{job="orders"}[1m])) < 3
        for: 30s
        labels: { severity: critical }
      - alert: PaymentCallsFailing
        expr: |
          sum(rate(payment_calls_total{job="orders", result="error"}[1m]))
            / sum(rate(payment_calls_total{job="orders"}[1m])) > 0.1
        for: 30s
        labels: { severity: critical }
      - alert: TrafficSpike
        expr: sum(rate(http_requests_total{job="orders"}[1m])) > 40
        for: 30s
        labels: { severity: warning }
      - alert: PoolSaturated
        expr: go_sql_in_use_connections{job="orders"} / go_sql_max_open_connections{job="orders"} > 0.8
        for: 30s
        labels: { severity: warning }
      - alert: PoolWaits
        expr: rate(go_sql_wait_duration_seconds_total{job="orders"}[1m]) > 0.5
        for: 30s
        labels: { severity: warning }
      - alert: GoroutinesHigh
        expr: go_goroutines{job="orders"} > 500
        for: 30s
        labels: { severity: warning }
      - alert: MemoryHigh
        expr: process_resident_memory_bytes{job="orders"} > 200e6
        for: 15s
        labels: { severity: warning }
