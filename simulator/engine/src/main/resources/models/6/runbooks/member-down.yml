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
  why: Nothing on the host or in Kubernetes can power it on. In a drill, claim machine-down.
  run: escalate datacenter --node $NODE --evidence 'ssh and ping time out'
  done: { did: chaos escalate }
- do: Start the unit
  if: failed
  why: In a drill, claim crash.
  run: ssh $NODE sudo systemctl start etcd
  done: { did: chaos unit start }
- do: Resume the process if ps shows it in state T
  if: active
  why: In a drill, claim pause.
  run: ssh $NODE sudo pkill -CONT etcd
  done: { typed: -CONT }
- do: Read why it exits
  if: exits at start
  run: ssh $NODE journalctl -u etcd -n 20
  done: { typed: journalctl }
  choose: [no space left, error listing data dir, already bootstrapped]
- do: Free the space
  if: no space left
  run: runbook disk-full
  done: { typed: runbook disk-full }
- do: Return the data directory to the user etcd
  if: error listing data dir
  why: The data is intact, and the unit starts again by itself. In a drill, claim permissions.
  run: ssh $NODE sudo chown -R etcd:etcd /var/lib/etcd
  done: { did: chaos etcd chown }
- do: Decide whether the member must be replaced
  why: Replace it only if its machine or its data directory is gone for good. In a drill, claim lost-data for the latter.
  run: etcdctl --endpoints=$HEALTHY:2379 member list
  done: { typed: member list }
  choose: [keep, replace]
- do: Remove the member
  if: replace
  why: Adding first would raise the quorum while a member is down.
  run: etcdctl --endpoints=$HEALTHY:2379 member remove $ID
  done: { did: chaos etcd member-remove }
- do: Stop its unit and erase its data, if its host answers
  if: replace
  why: A unit that exits at every start keeps paging, and the data of a removed member cannot be used again.
  run: ssh $NODE 'sudo systemctl stop etcd && sudo rm -rf /var/lib/etcd/member'
  done: { typed: systemctl stop }
- do: Add a spare, or the same host with an empty data directory
  if: replace
  why: The new member joins only with the settings that member add prints, such as ETCD_INITIAL_CLUSTER_STATE="existing".
  run: added=$(etcdctl --endpoints=$HEALTHY:2379 member add $NEW --peer-urls=http://$NEW:2380) && echo "$added" | grep ^ETCD_ | ssh $NEW sudo tee -a /etc/default/etcd && ssh $NEW sudo systemctl start etcd
  done: { did: chaos etcd member-add }
- do: Verify that every member is healthy
  run: etcdctl endpoint health --cluster
  done: { typed: endpoint health }
