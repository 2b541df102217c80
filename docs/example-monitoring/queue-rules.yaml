groups:
  - name: queue
    rules:
      - alert: OrdersWaiting
        expr: orders_waiting{job="orders"} > 100
        for: 10m
        labels: { severity: warning }
