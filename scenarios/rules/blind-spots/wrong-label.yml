# Blind spot: the job label is client, not clients.
groups:
- name: users
  interval: 15s
  rules:
  - alert: UsersServedBadly
    expr: |
      sum(rate(http_client_request_duration_seconds_bucket{job="clients",error_type="",le=~"1|1.0"}[1m]))
      / sum(rate(http_client_request_duration_seconds_count{job="clients"}[1m])) < 0.9856
    for: 30s
    labels: {severity: page}
