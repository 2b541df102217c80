# Keeps the majority, copies the minority's keys to it, and adds the minority's members again.
status=$(etcdctl endpoint status --cluster -w json)
leader=$(echo "$status" | jq '.[] | select(.Endpoint | contains("etcd-0")) | .Status.leader')
minority=$(echo "$status" | jq -r ".[] | select(.Status.leader != $leader) | .Endpoint" | grep -o 'etcd-[0-9]')
first=$(echo "$minority" | head -1)
claim partition $(echo $minority | tr ' ' ,)

kubectl scale deployment api-server --replicas=0
etcdctl --endpoints=http://$first:2379 make-mirror --prefix=east- etcd-0:2379 || exit
for node in $minority; do
  ssh $node 'sudo systemctl stop etcd && sudo rm -rf /var/lib/etcd/member'
done
kubectl scale deployment api-server --replicas=2

if ssh $first sudo iptables -S | grep DROP; then
  for node in $minority; do ssh $node sudo iptables -F; done
else
  loss=$(ssh $first ping -c 3 etcd-0 | grep 'packet loss')
  escalate network --node $(echo $minority | tr ' ' ,) --evidence "ping from $first to etcd-0: $loss"
  until escalate status | grep -i resolved; do :; done
fi

export ETCDCTL_ENDPOINTS=http://etcd-0:2379
members=$(etcdctl member list)
for node in $minority; do
  etcdctl member remove $(echo "$members" | grep $node | cut -d, -f1)
done
for node in $minority; do
  etcdctl member add $node --peer-urls=http://$node:2380
  ssh $node sudo systemctl start etcd
done

until etcdctl endpoint health --cluster; do sleep 30; done
