# The leader with the lower term is the one that is cut off. Works outward from its host.
node=$(etcdctl endpoint status --cluster | awk -F', ' '$5 == "true" {print $7, $1}' | sort -n |
  head -1 | grep -o 'etcd-[0-9]')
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
else
  loss=$(ssh $node ping -c 3 $peer | grep 'packet loss')
  claim partition $node
  escalate network --node $node --evidence "ping from $node to $peer: $loss"
fi

until etcdctl endpoint health --cluster; do sleep 30; done
