# Blind spot: requests that time out are missing from the latency histogram.
groups:
- name: users
  interval: 15s
  rules:
  - alert: UsersServedBadly
    expr: |
      histogram_quantile(0.95,
      sum by (le) (rate(http_client_request_duration_seconds_bucket{error_type=""}[1m]))) > 1
    for: 30s
    labels: {severity: page}
