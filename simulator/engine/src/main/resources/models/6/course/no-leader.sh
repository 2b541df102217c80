# Works outward from the member without a leader: its host, the hosts of its peers, the network.
node=$(promql 'bottomk(1, avg_over_time(etcd_server_has_leader[1m]))' | grep -o 'etcd-[0-9]')
peers=$(seq 0 2 | sed 's/^/etcd-/' | grep -v $node)
peer=$(echo "$peers" | head -1)
host=$(ssh $node 'sudo iptables -S; tc qdisc show dev eth0')

if echo "$host" | grep DROP; then
  claim firewall $node
  ssh $node sudo iptables -F
elif echo "$host" | grep netem; then
  claim qdisc $node
  ssh $node sudo tc qdisc del dev eth0 root
elif ssh $peer sudo iptables -S | grep DROP; then
  claim firewall $(echo $peers | tr ' ' ,)
  for peer in $peers; do ssh $peer sudo iptables -F; done
elif promql 'node_network_receive_errs_total + node_network_transmit_errs_total > 0' | grep $node; then
  claim message-loss $node
  ssh $node sudo ethtool -r eth0
else
  loss=$(ssh $node ping -c 3 $peer | grep 'packet loss')
  claim partition $node
  escalate network --node $node --evidence "ping from $node to $peer: $loss"
fi

until etcdctl endpoint health --cluster; do sleep 30; done
