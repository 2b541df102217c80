# Finds the host that has reached a limit, and what uses it up. Otherwise checks the firewalls.
member() { promql "$1" | grep -o 'etcd-[0-9]'; }
commonest() { sort | uniq -c | sort -n | tail -1 | awk '{print $2}'; }

if node=$(member 'node_nf_conntrack_entries / node_nf_conntrack_entries_limit > 0.95'); then
  claim conntrack $node
  ssh $node sudo kill $(ssh $node sudo ss -tnp | grep -v etcd | grep -o 'pid=[0-9]*' | cut -d= -f2 | commonest)
elif node=$(member 'node_filefd_allocated / node_filefd_maximum > 0.95'); then
  claim file-descriptors $node
  ssh $node sudo kill $(ssh $node sudo lsof -n | awk '{print $2}' | commonest)
elif node=$(member 'process_open_fds / process_max_fds > 0.95'); then
  if member 'etcd_debugging_mvcc_watcher_total > 1000'; then
    claim watchers $node
    client=$(kubectl get deployments --no-headers | awk '$1 != "api-server" {print $1}')
    kubectl scale deployment $client --replicas=0
  else
    claim file-descriptors $node
    escalate application --node $node --evidence 'etcd has reached its limit of open files, with few clients'
  fi
else
  for node in etcd-0 etcd-1 etcd-2; do
    if ssh $node sudo iptables -S | grep DROP; then
      claim firewall $node
      ssh $node sudo iptables -F
    fi
  done
fi

while alerts | grep 'firing  *RequestsUnanswered'; do sleep 30; done
