# Both sides of a partition operate independently and acknowledge writes.
runbook: split-brain
symptom: the cluster has multiple leaders, or members have no leader
alerts: [SplitBrainActive, ForkDetected, MemberWithoutLeader]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Freeze all writes
  why: Every write accepted by the other side must be reconciled manually later.
  run: kubectl patch deployment api-server -p '{"spec":{"replicas":0}}'
  done: { did: chaos writes freeze }
- do: Identify the sides of the partition
  why: Members with the same leader form one side, as do members with no leader.
  run: etcdctl endpoint status --cluster -w table
  done: { typed: endpoint status }
- do: Determine which side has the majority
  why: It must contain more than half of the members and have continued to commit.
  run: SELECT node_id, max(term), max(committed_index) FROM raft_log GROUP BY node_id;
  done: { typed: raft_log }
  choose: [clear, unclear]
- do: Promote the majority side
  if: clear
  why: This stops the other members so that they accept no more writes. The chaos commands of this runbook exist only in Skew; on a real cluster, use the runbook two-clusters.
  run: chaos raft promote --nodes $MAJORITY
  done:
    did: chaos raft promote --nodes
    promql: sum(etcd_server_is_leader) == 1
- do: Compare the data on each side
  if: unclear
  why: Equal hashes mean equal data. Choose the side with the most acknowledged writes.
  run: etcdctl endpoint hashkv --cluster
  done: { typed: endpoint hashkv }
- do: Force one side to form a new cluster
  if: unclear
  why: No leader can be elected without a quorum. The next step recovers the other side's writes.
  run: chaos raft promote --force --nodes $CHOSEN
  done:
    did: chaos raft promote --force
    promql: sum(etcd_server_is_leader) == 1
- do: Replay the other side's WAL
  why: These writes were acknowledged to clients. Keys that have changed since are skipped.
  run: chaos raft replay-wal --node $OTHER
  done: { did: chaos raft replay-wal }
- do: Rejoin the stopped members
  run: chaos raft rejoin --nodes $MINORITY
  done:
    did: chaos raft rejoin
    promql: min(up{job="etcd"}) == 1 and min(etcd_server_has_leader) == 1
- do: Resume writes
  run: kubectl scale deployment api-server --replicas=2
  done:
    did: chaos writes resume
    resolved: SplitBrainActive
- do: Write the postmortem
  why: Establish how the minority became a separate cluster, and which safeguard was missing.
