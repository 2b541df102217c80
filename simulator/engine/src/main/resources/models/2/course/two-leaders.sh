# The leader with the lower term is the one that is cut off.
node=$(etcdctl endpoint status --cluster | awk -F', ' '$5 == "true" {print $7, $1}' | sort -n |
  head -1 | grep -o 'etcd-[0-9]')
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
