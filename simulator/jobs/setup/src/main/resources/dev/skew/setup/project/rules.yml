# Prometheus alerting rules. Replace them with your own, and list the alerts that must fire under
# "expect" in scenario.yaml.
groups:
  - name: etcd
    interval: 15s
    rules:
      - alert: MemberWithoutLeader
        expr: etcd_server_has_leader == 0
        for: 30s
        labels:
          severity: page
        annotations:
          summary: "etcd member {{ $labels.instance }} has no leader."
