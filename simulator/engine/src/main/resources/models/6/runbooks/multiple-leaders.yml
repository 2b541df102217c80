# A stale leader remains after the majority elected a new one. No data needs merging.
runbook: multiple-leaders
symptom: two members report being leader, in different terms
alerts: [SplitBrainActive, ForkDetected]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Compare the leaders' terms
  why: The leader with the lower term is stale and has not learned of the new election.
  run: etcdctl endpoint status --cluster -w table
  done: { typed: endpoint status }
- do: Stop the leader with the lower term
  why: It accepts writes that it cannot commit, so its clients time out.
  run: kubectl exec $POD -- kill -TERM 1
  done: { did: chaos raft step-down }
- do: Verify that one leader remains
  run: promql 'sum(etcd_server_is_leader)'
  done: { promql: sum(etcd_server_is_leader) == 1, resolved: SplitBrainActive }
- do: Compare the members' data
  why: Equal revisions must have equal hashes. The stopped leader does not answer while it is partitioned.
  run: etcdctl endpoint hashkv --cluster | sort
  done: { typed: endpoint hashkv }
- do: Repair the partition
  run: runbook network-path
  done:
    typed: runbook network-path
    promql: count(etcd_server_has_leader == 1) == count(up{job="etcd"})
