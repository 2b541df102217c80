# Blind spot: slow responses do not count as errors.
groups:
- name: users
  interval: 15s
  rules:
  - alert: UsersServedBadly
    expr: |
      sum(rate(http_client_request_duration_seconds_count{error_type!=""}[1m]))
      / sum(rate(http_client_request_duration_seconds_count[1m])) > 0.0144
    for: 30s
    labels: {severity: page}
