# Alerts for the systems that benchmarks/service-graph prints.
groups:
  - name: services
    rules:
      - alert: RouteFailing
        expr: |
          sum by (path) (rate(nginx_ingress_controller_requests{status=~"5.."}[5m]))
            / sum by (path) (rate(nginx_ingress_controller_requests[5m])) > 0.1
        for: 2m
        labels: { severity: page }
      - alert: ServiceSlow
        expr: histogram_quantile(0.95, sum by (job, le) (rate(http_server_request_duration_seconds_bucket[5m]))) > 1
        for: 2m
        labels: { severity: page }
      - alert: ServiceDown
        expr: max by (job) (up) == 0
        for: 2m
        labels: { severity: page }
