# Works outward from the member without a leader: firewall, qdisc, network.
node=$(promql 'etcd_server_has_leader == 0' | grep -o 'etcd-[0-9]' | head -1)
claim partition $node
peer=etcd-0
if [ "$node" = etcd-0 ]; then peer=etcd-1; fi

if ssh $node sudo iptables -S | grep DROP; then
  ssh $node sudo iptables -F
elif ssh $node tc qdisc show dev eth0 | grep netem; then
  ssh $node sudo tc qdisc del dev eth0 root
else
  loss=$(ssh $node ping -c 3 $peer | grep 'packet loss')
  escalate network --node $node --evidence "ping from $node to $peer: $loss"
fi

until etcdctl endpoint health --cluster; do sleep 30; done
