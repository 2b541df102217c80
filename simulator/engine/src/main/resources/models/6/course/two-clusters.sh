# Keeps the majority, copies the minority's keys to it, and adds the minority's members again.
# With --cluster, etcdctl would list only the side of the member that it happens to reach.
status=$(etcdctl endpoint status -w json)
leader=$(echo "$status" | jq '.[] | select(.Endpoint | contains("etcd-0")) | .Status.leader')
minority=$(echo "$status" | jq -r ".[] | select(.Status.leader != $leader) | .Endpoint" | grep -o 'etcd-[0-9]')
first=$(echo "$minority" | head -1)
list=$(echo $minority | tr ' ' ,)

kubectl scale deployment api-server --replicas=0
# A ticket takes minutes, so find the cause before the copy.
host=$(ssh $first 'sudo iptables -S; tc qdisc show dev eth0')
if echo "$host" | grep DROP; then
  claim firewall $list
  hosts=$minority repair='iptables -F'
elif echo "$host" | grep netem; then
  claim qdisc $list
  hosts=$minority repair='tc qdisc del dev eth0 root'
elif ssh etcd-0 sudo iptables -S | grep DROP; then
  claim firewall etcd-0,etcd-1,etcd-2
  hosts='etcd-0 etcd-1 etcd-2' repair='iptables -F'
elif ssh etcd-0 tc qdisc show dev eth0 | grep netem; then
  claim qdisc etcd-0,etcd-1,etcd-2
  hosts='etcd-0 etcd-1 etcd-2' repair='tc qdisc del dev eth0 root'
else
  loss=$(ssh $first ping -c 3 etcd-0 | grep 'packet loss')
  claim partition $list
  escalate network --node $list --evidence "ping from $first to etcd-0: $loss"
fi

# make-mirror runs until it is stopped, so compare the keys before erasing any.
keys() { etcdctl --endpoints=http://$1:2379 get --prefix east-; }
timeout 10 etcdctl --endpoints=http://$first:2379 make-mirror --prefix=east- etcd-0:2379
written=$(keys $first) && [ "$written" = "$(keys etcd-0)" ] || exit
for node in $minority; do
  ssh $node 'sudo systemctl stop etcd && sudo rm -rf /var/lib/etcd/member'
done
kubectl scale deployment api-server --replicas=2

if [ -n "$repair" ]; then
  for node in $hosts; do ssh $node sudo $repair; done
else
  until escalate status | grep -i resolved; do :; done
fi

export ETCDCTL_ENDPOINTS=http://etcd-0:2379
# After a partition, a removal can cause an election, and the next removal then times out.
for node in $minority; do
  while member=$(etcdctl member list | grep $node); do
    etcdctl member remove $(echo "$member" | cut -d, -f1) || sleep 5
  done
done
for node in $minority; do
  until added=$(etcdctl member add $node --peer-urls=http://$node:2380); do sleep 5; done
  echo "$added" | grep ^ETCD_ | ssh $node sudo tee -a /etc/default/etcd
  ssh $node sudo systemctl start etcd
done

until etcdctl endpoint health --cluster; do sleep 30; done
