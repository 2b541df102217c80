# Blind spot: any member that is down is treated as maintenance and suppresses the page.
groups:
- name: users
  interval: 15s
  rules:
  - alert: UsersServedBadly
    expr: |
      (sum(rate(http_client_request_duration_seconds_bucket{error_type="",le=~"1|1.0"}[1m]))
      / sum(rate(http_client_request_duration_seconds_count[1m])) < 0.9856)
      unless on() (up{job="etcd"} == 0)
    for: 30s
    labels: {severity: page}
