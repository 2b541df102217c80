# Blind spot: the metric name has a typo (requests instead of request).
groups:
- name: users
  interval: 15s
  rules:
  - alert: UsersServedBadly
    expr: |
      sum(rate(http_client_requests_duration_seconds_bucket{error_type="",le=~"1|1.0"}[1m]))
      / sum(rate(http_client_requests_duration_seconds_count[1m])) < 0.9856
    for: 30s
    labels: {severity: page}
