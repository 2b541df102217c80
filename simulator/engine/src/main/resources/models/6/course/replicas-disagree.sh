# Rebuilds a node only if its peers contradict it. A node that misses writes needs another repair.
nodes() { promql "$1" | grep -o "$2=\"store-[0-9]" | cut -d'"' -f2 | head -1; }
# A node that is cut off sees all of its peers as down.
suspect='up{job="store"} == 0 or cassandra_down_endpoint_count > 1 or node_filesystem_avail_bytes < 1e6'

if node=$(nodes 'sum by (node) (store_accusations_total) > 0' node | grep .); then
  claim lying-node $node
  kubectl delete pvc/data-$node pod/$node
else
    node=$(nodes "$suspect" instance)
  peer=store-0
  if [ $node = store-0 ]; then peer=store-1; fi
  host=$(ssh $node 'sudo iptables -S; tc qdisc show dev eth0; df -h /; ps -o stat,cmd -C store')
  if echo "$host" | grep DROP; then
    claim firewall $node
    ssh $node sudo iptables -F
  elif echo "$host" | grep netem; then
    claim qdisc $node
    ssh $node sudo tc qdisc del dev eth0 root
  elif echo "$host" | grep '100% /'; then
    claim disk-full $node
    file=$(ssh $node sudo find /var/log -type f -size +1G)
    ssh $node "sudo kill $(ssh $node sudo lsof -t $file); sudo rm $file"
  elif echo "$host" | grep '^T'; then
    claim pause $node
    ssh $node sudo pkill -CONT store
  else
    loss=$(ssh $node ping -c 3 $peer | grep 'packet loss')
    claim partition $node
    escalate network --node $node --evidence "ping from $node to $peer: $loss"
    until escalate status | grep -i resolved; do sleep 30; done
  fi
fi

until nodetool -h $node repair; do :; done
nodetool -h $node status
