runbook: two-clusters
symptom: two groups of etcd members each acknowledge writes
alerts: [SplitBrainActive, ForkDetected]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Freeze all writes
  why: Writes that the minority accepts after the copy below would be lost.
  run: kubectl patch deployment api-server -p '{"spec":{"replicas":0}}'
  done: { did: chaos writes freeze }
- do: Identify the sides of the partition
  why: Members with the same leader form one side. Do not add --cluster, which can list one side alone. If only one side commits, resume writes and use the runbook multiple-leaders or no-leader.
  run: etcdctl endpoint status -w table
  done: { typed: endpoint status }
- do: Determine which side has the majority
  why: If neither has, keep the one with the most acknowledged writes. KEEP is a member of that side, OTHER one of the other side, and MINORITY lists the other side.
  run: SELECT node_id, max(term), max(committed_index) FROM raft_log GROUP BY node_id;
  done: { typed: raft_log }
- do: Copy the minority's keys to the majority
  why: These writes were acknowledged to clients. The copy overwrites the majority's values under the prefix. make-mirror runs until it is stopped; repeat it with more time if diff prints anything.
  run: timeout 10 etcdctl --endpoints=$OTHER:2379 make-mirror --prefix=$PREFIX $KEEP:2379; diff <(etcdctl --endpoints=$OTHER:2379 get --prefix $PREFIX) <(etcdctl --endpoints=$KEEP:2379 get --prefix $PREFIX)
  done: { typed: make-mirror }
- do: Stop and erase the minority
  run: for n in $MINORITY; do ssh $n 'sudo systemctl stop etcd && sudo rm -rf /var/lib/etcd/member'; done
  done: { typed: rm -rf, promql: sum(etcd_server_is_leader) == 1 }
- do: Resume writes
  why: The majority can serve alone.
  run: kubectl scale deployment api-server --replicas=3
  done: { did: chaos writes resume }
- do: Repair the partition
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Remove the minority's members
  why: After a partition, a removal can stall the leader and cause an election, and the next removal then times out. The loop repeats it while the member is listed.
  run: for n in $MINORITY; do while member=$(etcdctl --endpoints=$KEEP:2379 member list | grep $n); do etcdctl --endpoints=$KEEP:2379 member remove $(echo "$member" | cut -d, -f1) || sleep 5; done; done
  done: { did: chaos etcd member-remove }
- do: Add and start them again, one at a time
  why: Each joins only with the settings that member add prints. etcd answers "unhealthy cluster" until all members have been connected for 5 seconds.
  run: for n in $MINORITY; do until added=$(etcdctl --endpoints=$KEEP:2379 member add $n --peer-urls=http://$n:2380); do sleep 5; done; echo "$added" | grep ^ETCD_ | ssh $n sudo tee -a /etc/default/etcd && ssh $n sudo systemctl start etcd; sleep 10; done
  done:
    did: chaos etcd member-add
    promql: min(up{job="etcd"}) == 1 and min(etcd_server_has_leader) == 1
- do: Write the postmortem
  why: Establish how the minority became a separate cluster, and which safeguard was missing.
