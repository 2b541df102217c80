runbook: quorum-loss
symptom: most etcd members are down
alerts: [MemberWithoutLeader, WriteQuorumFailures]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Find the members that are down
  run: promql 'up{job="etcd"}'
  done: { typed: up }
- do: Check whether they still have their data
  why: One member with its data restores the quorum of three, with nothing lost.
  run: for n in $DOWN; do ssh $n sudo ls /var/lib/etcd/member/wal; done
  done: { typed: /var/lib/etcd }
  choose: [no SSH, data intact, data gone]
- do: Ask the data center to restore the machines
  if: no SSH
  why: If they cannot, continue as if the data were gone.
  run: escalate datacenter --node ${DOWN// /,} --evidence 'ssh and ping time out'
  done: { did: chaos escalate }
- do: Start each of them
  if: data intact
  run: for n in $DOWN; do ssh $n sudo systemctl start etcd; done
  done: { did: chaos unit start }
- do: Restart the survivor as a new cluster
  if: data gone
  why: This cannot be undone, and discards the writes that the survivor lacks.
  run: ssh $SURVIVOR 'sudo systemctl stop etcd; sudo etcd --force-new-cluster --data-dir /var/lib/etcd; sudo systemctl start etcd'
  done: { did: chaos etcd force-new-cluster }
- do: Add and start the others, one at a time
  if: data gone
  why: The cluster has no quorum from each addition until that member has started.
  run: for n in $DOWN; do etcdctl --endpoints=$SURVIVOR:2379 member add $n --peer-urls=http://$n:2380 && ssh $n sudo systemctl start etcd; sleep 10; done
  done: { did: chaos etcd member-add }
- do: Verify that every member is healthy
  run: etcdctl endpoint health --cluster
  done: { typed: endpoint health }
