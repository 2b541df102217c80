# Blind spot: a partitioned or slow member is still scraped successfully.
groups:
- name: users
  interval: 15s
  rules:
  - alert: UsersServedBadly
    expr: |
      count(up{job="etcd"} == 0) > 0
    for: 30s
    labels: {severity: page}
