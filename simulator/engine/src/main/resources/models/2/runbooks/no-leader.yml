runbook: no-leader
symptom: an etcd member answers but cannot reach its peers
alerts: [MemberWithoutLeader, MessageLossElevated]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Find the members without a leader
  run: promql 'etcd_server_has_leader == 0'
  done: { typed: has_leader }
- do: Check the firewall and the qdisc on each of them
  why: A restart changes neither.
  run: ssh $NODE 'sudo iptables -S; tc qdisc show dev eth0'
  done: { typed: iptables }
  choose: [DROP rules, netem, both clean]
- do: Delete the rules
  if: DROP rules
  why: These hosts need no rules. Elsewhere, delete single ones with -D.
  run: ssh $NODE sudo iptables -F
  done: { did: chaos firewall flush }
- do: Delete the qdisc
  if: netem
  run: ssh $NODE sudo tc qdisc del dev eth0 root
  done: { did: chaos qdisc delete }
- do: Send the network team a failing ping
  if: both clean
  run: ssh $NODE ping -c 3 $PEER | escalate network --node $NODE
  done: { did: chaos escalate }
- do: Verify that every member is healthy
  run: etcdctl endpoint health --cluster
  done: { typed: endpoint health }
