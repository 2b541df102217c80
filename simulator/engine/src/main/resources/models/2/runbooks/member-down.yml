runbook: member-down
symptom: an etcd member does not answer
alerts: [MemberWithoutLeader]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check the unit on its host
  why: Leave the other members alone. If this one answers but has no leader, use the runbook no-leader.
  run: ssh $NODE systemctl status etcd
  done: { typed: systemctl }
  choose: [no SSH, failed, active, exits at start]
- do: Ask the data center to restore the machine
  if: no SSH
  why: Nothing on the host or in Kubernetes can power it on.
  run: escalate datacenter --node $NODE --evidence 'ssh and ping time out'
  done: { did: chaos escalate }
- do: Start the unit
  if: failed
  run: ssh $NODE sudo systemctl start etcd
  done: { did: chaos unit start }
- do: Resume the process if ps shows it in state T
  if: active
  run: ssh $NODE sudo pkill -CONT etcd
  done: { typed: -CONT }
- do: Read why it exits
  if: exits at start
  why: For "no space left on device", use the runbook disk-full.
  run: ssh $NODE journalctl -u etcd -n 20
  done: { typed: journalctl }
- do: Decide whether the member must be replaced
  why: Replace it only if its machine or its data directory is gone for good.
  run: etcdctl --endpoints=$HEALTHY:2379 member list
  done: { typed: member list }
  choose: [keep, replace]
- do: Remove the member
  if: replace
  why: Adding first would raise the quorum while a member is down.
  run: etcdctl --endpoints=$HEALTHY:2379 member remove $ID
  done: { did: chaos etcd member-remove }
- do: Stop its unit, if its host answers
  if: replace
  why: A unit that exits at every start keeps paging after the member is removed.
  run: ssh $NODE sudo systemctl stop etcd
  done: { typed: systemctl stop }
- do: Add a spare, or the same host with an empty data directory
  if: replace
  run: etcdctl --endpoints=$HEALTHY:2379 member add $NEW --peer-urls=http://$NEW:2380 && ssh $NEW sudo systemctl start etcd
  done: { did: chaos etcd member-add }
- do: Verify that every member is healthy
  run: etcdctl endpoint health --cluster
  done: { typed: endpoint health }
