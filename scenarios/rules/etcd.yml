# Alerts for the database, watches and certificates of etcd.
groups:
- name: etcd_backend
  interval: 15s
  rules:
  - alert: EtcdDatabaseNearQuota
    expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8
    for: 1m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "The database of {{ $labels.instance }} is at {{ $value | humanizePercentage }} of its quota"
      remedy: stop the client that fills it, then run etcdctl compaction and etcdctl defrag
  - alert: EtcdWritesRejected
    expr: |
      sum by (job) (rate(grpc_server_handled_total{grpc_service="etcdserverpb.KV",
          grpc_code="ResourceExhausted"}[1m])) > 0
    for: 15s
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "{{ $labels.job }} rejects {{ $value | humanize }} writes per second for lack of space or capacity"
      remedy: check etcdctl alarm list; for NOSPACE, compact, defragment every member, then disarm
  - alert: EtcdDatabaseFragmented
    expr: |
      1 - etcd_mvcc_db_total_size_in_use_in_bytes / etcd_mvcc_db_total_size_in_bytes > 0.6
      and etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.5
    for: 10m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $value | humanizePercentage }} of the database of {{ $labels.instance }} is free pages"
      remedy: run etcdctl defrag on one member at a time
  # A member that needs longer than a heartbeat interval to persist an entry delays writes.
  - alert: EtcdFsyncSlow
    expr: |
      rate(etcd_disk_wal_fsync_duration_seconds_sum[1m])
      / rate(etcd_disk_wal_fsync_duration_seconds_count[1m]) > 0.1
    for: 30s
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "WAL fsyncs of {{ $labels.instance }} take {{ $value | humanizeDuration }} on average"
      remedy: find what slows its disk, and move leadership to another member
  - alert: EtcdBackendCommitsSlow
    expr: |
      rate(etcd_disk_backend_commit_duration_seconds_sum[2m])
      / rate(etcd_disk_backend_commit_duration_seconds_count[2m]) > 0.1
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Backend commits of {{ $labels.instance }} take {{ $value | humanizeDuration }} on average"
      remedy: find what slows its disk, and move leadership to another member
  - alert: EtcdSlowWatchers
    expr: etcd_debugging_mvcc_slow_watcher_total > 0
    for: 1m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $value }} watchers of {{ $labels.instance }} lag behind the store"
      remedy: stop the clients that read too slowly, or reduce the write rate
  - alert: EtcdCertificateExpiring
    expr: 0 < x509_cert_not_after - time() < 14 * 86400
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
      remedy: renew it on every member (kubeadm certs renew all)
  - alert: EtcdCertificateExpired
    expr: time() - x509_cert_not_after >= 0
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "The certificate of {{ $labels.instance }} has expired, so new connections fail"
      remedy: renew it on every member (kubeadm certs renew all) before any of them restarts

- name: etcd_locks
  interval: 15s
  rules:
  # No metric counts lost updates. A frozen client misses scrapes, so its setting is read from a range.
  - alert: LockLeasesExpiring
    expr: |
      sum by (service) (
        increase(client_lock_leases_expired_total[2m])
        unless ignoring (safeguard) last_over_time(client_update_safeguard_enabled[2m]) == 1
      ) > 0
    for: 30s
    labels: {severity: page, team: services}
    annotations:
      summary: "Clients of {{ $labels.service }} have lost the leases of their locks, and nothing rejects their late writes"
      remedy: turn on fencing tokens, then find out why the clients stopped renewing their leases
