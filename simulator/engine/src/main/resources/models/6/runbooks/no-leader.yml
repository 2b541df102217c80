runbook: no-leader
symptom: an etcd member answers but cannot reach its peers
alerts: [MemberWithoutLeader, MessageLossElevated]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Find the members without a leader
  run: promql 'etcd_server_has_leader == 0'
  done: { typed: has_leader }
- do: Find where their traffic is dropped
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Verify that every member is healthy
  run: etcdctl endpoint health --cluster
  done: { typed: endpoint health }
