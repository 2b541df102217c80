runbook: several-faults
symptom: unrelated alerts fire, or one repair does not end the incident
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check that every etcd member has a leader
  why: If not, use the runbook network-path.
  run: promql 'etcd_server_has_leader == 0'
  done: { typed: has_leader }
- do: Check the clocks
  why: "Check the daemon of a wrong one: ssh NODE systemctl status ntp. A restart steps the clock: ssh NODE sudo systemctl restart ntp."
  run: promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1'
  done: { typed: node_time_seconds }
- do: Check that the store runs one release
  why: "To roll back: kubectl rollout undo statefulset/store."
  run: promql 'count by (app_version) (app_info{job="store"})'
  done: { typed: app_info }
- do: Check for store nodes that their peers distrust
  why: To rebuild one, use the runbook store-rebuild.
  run: promql 'sum by (node) (increase(store_accusations_total[2m])) > 0 or quarantined_node'
  done: { typed: store_accusations_total }
- do: Repeat the round until it finds nothing
  why: Faults can start while you repair others.
  run: runbook several-faults again
