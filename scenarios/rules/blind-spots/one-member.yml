# Blind spot: only the first member is monitored.
groups:
- name: users
  interval: 15s
  rules:
  - alert: UsersServedBadly
    expr: |
      etcd_server_has_leader{instance=~"etcd-0:.*"} == 0 or up{instance="etcd-0:2379"} == 0
      or rate(etcd_disk_wal_fsync_duration_seconds_sum{instance=~"etcd-0:.*"}[1m]) > 0.5
    for: 30s
    labels: {severity: page}
