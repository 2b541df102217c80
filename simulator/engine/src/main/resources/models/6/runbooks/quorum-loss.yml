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
  why: One member with its data restores the quorum of three, with nothing lost. Two members can be down for different reasons.
  run: for n in $DOWN; do ssh $n sudo ls /var/lib/etcd/member/wal; done
  done: { typed: /var/lib/etcd }
  choose: [no SSH, data intact, data gone]
- do: Ask the data center to restore the machines
  if: no SSH
  why: If they cannot, continue as if the data were gone. In a drill, claim machine-down.
  run: escalate datacenter --node ${DOWN// /,} --evidence 'ssh and ping time out'
  done: { did: chaos escalate }
- do: Start each of them
  if: data intact
  why: In a drill, claim crash for one that stays up.
  run: for n in $DOWN; do ssh $n sudo systemctl start etcd; done
  done: { did: chaos unit start }
  choose: [they run, they exit]
- do: Read and repair why each one exits
  if: they exit
  run: runbook member-down
  done: { typed: runbook member-down }
- do: Erase the others, and restart the survivor as a new cluster
  if: data gone
  why: This cannot be undone, and discards the writes that the survivor lacks. Left in the file, the setting would remove the other members at every start. In a drill, claim lost-data.
  run: for n in $DOWN; do ssh $n 'sudo systemctl stop etcd; sudo rm -rf /var/lib/etcd/member'; done; ssh $SURVIVOR 'sudo systemctl stop etcd; echo ETCD_FORCE_NEW_CLUSTER=true | sudo tee -a /etc/default/etcd; sudo systemctl start etcd; sudo sed -i /FORCE_NEW_CLUSTER/d /etc/default/etcd'
  done: { did: chaos host write-file, typed: FORCE_NEW_CLUSTER }
- do: Add and start the others, one at a time
  if: data gone
  why: The cluster has no quorum from each addition until that member has started with the settings that member add prints.
  run: for n in $DOWN; do added=$(etcdctl --endpoints=$SURVIVOR:2379 member add $n --peer-urls=http://$n:2380) && echo "$added" | grep ^ETCD_ | ssh $n sudo tee -a /etc/default/etcd && ssh $n sudo systemctl start etcd; sleep 10; done
  done: { did: chaos etcd member-add }
- do: Verify that every member is healthy
  run: etcdctl endpoint health --cluster
  done: { typed: endpoint health }
