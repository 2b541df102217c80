groups:
  - name: orders
    rules:
      - alert: OrdersDown
        expr: up{job="order"} == 0
        for: 2m
        labels: { severity: critical }
      - alert: OrdersFailing
        expr: sum(rate(http_requests_total{job="orders", code=~"5.."}[5m])) > 1
        for: 2m
        labels: { severity: critical }
      - alert: Heartbeat
        expr: vector(1)
