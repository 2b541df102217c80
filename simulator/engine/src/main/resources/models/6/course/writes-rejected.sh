# With a NOSPACE alarm, compares the quotas before it frees space. Without one, checks the disks.
members() { promql "$1" | grep -o 'etcd-[0-9]'; }

if low=$(members 'etcd_server_quota_backend_bytes < scalar(max(etcd_server_quota_backend_bytes))'); then
  claim low-quota $low
  ssh $low 'sudo sed -i /QUOTA_BACKEND_BYTES/d /etc/default/etcd'
  peer=$(seq 0 2 | sed 's/^/etcd-/' | grep -v $low | head -1)
  ssh $peer grep QUOTA_BACKEND_BYTES /etc/default/etcd | ssh $low sudo tee -a /etc/default/etcd
  ssh $low sudo systemctl restart etcd
  etcdctl alarm disarm
elif etcdctl alarm list | grep NOSPACE; then
  claim etcd-quota etcd
  for writer in $(kubectl get deployments | awk '$1 !~ /^(NAME|api-server)$/ {print $1}'); do
    kubectl scale deployment $writer --replicas=0
  done
  etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  etcdctl defrag --cluster
  etcdctl alarm disarm
else
  for node in $(members 'rate(node_disk_io_time_seconds_total[1m]) > 0.4'); do
    if pid=$(ssh $node ps aux | awk '$8 ~ /^D/ && $11 !~ /etcd/ {print $2}' | grep .); then
      claim io-hog $node
      ssh $node sudo kill $pid
    else
      claim disk $node
      ssh $node iostat -x | escalate datacenter --node $node
    fi
  done
fi

until etcdctl put /health-check ok; do sleep 30; done
