# No blind spot: pages when fewer than 98.56 % of requests get a response within one second.
groups:
- name: users
  interval: 15s
  rules:
  - alert: UsersServedBadly
    expr: |
      sum(rate(http_client_request_duration_seconds_bucket{error_type="",le=~"1|1.0"}[1m]))
      / sum(rate(http_client_request_duration_seconds_count[1m])) < 0.9856
    for: 30s
    labels: {severity: page}
