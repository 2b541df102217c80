# Stops the writer, then compacts, defragments and disarms.
etcdctl alarm list | grep NOSPACE || exit 1
claim etcd-quota etcd

if kubectl get deployments | grep bulk-import; then
  kubectl scale deployment bulk-import --replicas=0
fi
revision=$(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
etcdctl compact $revision
etcdctl defrag --cluster
etcdctl alarm disarm
etcdctl put /health-check ok
