# Blind spot: a cluster can have a leader and still fail requests.
groups:
- name: users
  interval: 15s
  rules:
  - alert: UsersServedBadly
    expr: |
      sum(etcd_server_is_leader) == 0 or absent(etcd_server_is_leader)
    for: 30s
    labels: {severity: page}
