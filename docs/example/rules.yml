groups:
  - name: bookstore
    rules:
      - alert: OrdersFailing
        expr: |
          sum(rate(bookstore_requests_total{job="orders", status=~"5.."}[2m]))
            / sum(rate(bookstore_requests_total{job="orders"}[2m])) > 0.05
        for: 1m
        labels: { severity: critical }
      - alert: PaymentsDown
        expr: up{job="payments"} == 0
        labels: { severity: critical }
