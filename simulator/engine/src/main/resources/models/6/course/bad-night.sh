# Checks leaders, clocks, versions and data in rounds, until three rounds find nothing.
hosts() { grep -o "$1=\"[a-z]*-[0-9]" | cut -d'"' -f2 | sort -u; }
list() { echo $* | tr ' ' ,; }

leaders() {
  nodes=$(promql 'etcd_server_has_leader == 0' | hosts instance)
    [ -n "$nodes" ] && [ -z "$ticket" ] || return 0
  host=$(ssh $(echo "$nodes" | head -1) 'sudo iptables -S; tc qdisc show dev eth0')
  if echo "$host" | grep DROP; then
    claim firewall $(list $nodes)
    for node in $nodes; do ssh $node sudo iptables -F; done
  elif echo "$host" | grep netem; then
    claim qdisc $(list $nodes)
    for node in $nodes; do ssh $node sudo tc qdisc del dev eth0 root; done
  else
    claim partition $(list $nodes)
    ticket=$(escalate network --node $(list $nodes) --evidence 'no leader, no firewall rule and no qdisc')
  fi
  quiet=0
}

clocks() {
  nodes=$(promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1' | hosts instance)
  [ -n "$nodes" ] || return 0
  claim clock-skew $(list $nodes)
  for node in $nodes; do ssh $node sudo systemctl restart ntp; done
  quiet=0
}

versions() {
  promql 'app_info{job="store"}' | grep app_version | grep -v 2.1.0 || return 0
  claim mixed-versions store
  kubectl set image statefulset/store store=registry.example/store:v2.1.0
  kubectl rollout status statefulset/store
  quiet=0
}

data() {
  [ -z "$rebuilt" ] || return 0
  node=$(promql 'topk(1, sum by (node) (store_accusations_total) > 0)' | hosts node)
  [ -n "$node" ] || return 0
  claim lying-node $node
  kubectl delete pvc/data-$node pod/$node
  until nodetool -h $node repair; do :; done
  rebuilt=$node
  quiet=0
}

quiet=0
while [ $quiet -lt 3 ]; do
  quiet=$((quiet + 1))
  leaders
  clocks
  versions
  data
done
