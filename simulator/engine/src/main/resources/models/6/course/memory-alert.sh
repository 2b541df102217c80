# Stops the largest process. If that is the server, asks whether its clients explain its size.
for node in $(promql 'node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.1' | grep -o 'etcd-[0-9]'); do
  largest=$(ssh $node ps aux --sort=-%mem | head -2 | tail -1)
  if ! echo "$largest" | grep -q etcd; then
    claim memory $node
    ssh $node sudo kill $(echo "$largest" | awk '{print $2}')
  elif promql 'etcd_debugging_mvcc_watcher_total > 1000' | grep $node; then
    claim watchers $node
    client=$(kubectl get deployments --no-headers | awk '$1 != "api-server" {print $1}')
    kubectl scale deployment $client --replicas=0
  else
    claim memory $node
    escalate application --node $node --evidence "etcd leaks memory: $largest"
    until escalate status | grep -i resolved; do sleep 30; done
  fi
  ssh $node free -h
done
