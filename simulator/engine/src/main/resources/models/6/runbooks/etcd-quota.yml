runbook: etcd-quota
symptom: etcd rejects writes with "database space exceeded"
alerts: [EtcdWritesRejected, EtcdDatabaseNearQuota]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check for the NOSPACE alarm, and compare the quotas
  run: etcdctl alarm list; promql etcd_server_quota_backend_bytes
  done: { typed: alarm list }
  choose: [equal quotas, one lower quota, no alarm]
- do: Look for a batch job that is still writing
  if: equal quotas
  run: kubectl get deployments
  done: { typed: get deploy }
- do: Stop it, if there is one
  if: equal quotas
  why: Otherwise it fills the database again. In a drill, claim etcd-quota.
  run: kubectl scale deployment $JOB --replicas=0
  done: { typed: scale }
- do: Compact to the current revision
  if: equal quotas
  why: This frees pages inside the file.
  run: etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  done: { did: chaos etcd compact }
- do: Defragment every member
  if: equal quotas
  why: Only this shrinks the file.
  run: etcdctl defrag --cluster
  done: { did: chaos etcd defrag }
- do: Disarm the alarm
  if: equal quotas
  run: etcdctl alarm disarm
  done: { did: chaos etcd disarm }
- do: Give that member the quota of its peers, restart it and disarm the alarm
  if: one lower quota
  why: Compaction cannot shrink live data. In a drill, claim low-quota.
  run: |
    ssh $PEER grep QUOTA_BACKEND_BYTES /etc/default/etcd | ssh $NODE sudo tee -a /etc/default/etcd
    ssh $NODE sudo systemctl restart etcd && sleep 10 && etcdctl alarm disarm
  done: { did: chaos etcd disarm }
- do: Check the disk of every member
  if: no alarm
  why: Writes time out unless the leader and a follower can persist them.
  run: runbook slow-disk
  done: { typed: runbook slow-disk }
- do: Verify that writes succeed
  run: etcdctl put /health-check ok
  done: { typed: etcdctl put }
