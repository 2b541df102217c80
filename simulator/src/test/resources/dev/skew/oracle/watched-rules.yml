groups:
  - name: watched
    interval: 10s
    rules:
      - { alert: TargetDown, expr: 'up{pod=""} == 0', for: 20s }
      # By chance, a scrape can hit a pod between its exit and the next refresh of discovery.
      # A real Prometheus then shows that failure for two intervals longer than Skew's own does.
      - { alert: PodDown, expr: 'up{pod!=""} == 0', for: 40s }
      - { alert: JustStarted, expr: time() - etcd_started < 40 }
      - { alert: StartChanged, expr: "changes(etcd_started[90s]) > 0" }
      - { alert: NoLeader, expr: etcd_server_has_leader == 0, for: 10s }
      - { alert: ClockSkew, expr: abs(node_time_seconds - timestamp(node_time_seconds)) > 0.5, for: 10s }
      - { alert: NewPod, expr: time() - kube_pod_created < 60 }
      - { alert: NewProcess, expr: 'time() - process_start_time_seconds{pod!=""} < 60' }
      - { alert: CertificateExpires, expr: probe_ssl_earliest_cert_expiry - time() < 30 * 86400 }
