runbook: etcd-quota
symptom: etcd rejects writes with "database space exceeded"
alerts: [EtcdWritesRejected, EtcdDatabaseNearQuota]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check for the NOSPACE alarm
  run: etcdctl alarm list
  done: { typed: alarm list }
- do: Look for a batch job that is still writing
  run: kubectl get deployments
  done: { typed: get deploy }
- do: Stop it, if there is one
  why: Otherwise it fills the database again.
  run: kubectl scale deployment $JOB --replicas=0
  done: { typed: scale }
- do: Compact to the current revision
  why: This frees pages inside the file.
  run: etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  done: { did: chaos etcd compact }
- do: Defragment every member
  why: Only this shrinks the file.
  run: etcdctl defrag --cluster
  done: { did: chaos etcd defrag }
- do: Disarm the alarm
  run: etcdctl alarm disarm
  done: { did: chaos etcd disarm }
- do: Verify that writes succeed
  run: etcdctl put /health-check ok
  done: { typed: etcdctl put }
