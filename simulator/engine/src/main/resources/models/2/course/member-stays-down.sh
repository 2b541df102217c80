# Replaces the member: with the spare if its machine is gone, otherwise under its own name.
peer=etcd-0
if [ "$NODE" = etcd-0 ]; then peer=etcd-1; fi
export ETCDCTL_ENDPOINTS=http://$peer:2379

log=$(ssh $NODE journalctl -u etcd -n 20 2>&1)
if [ $? = 255 ]; then
  claim crash $NODE
  replacement=etcd-3
elif echo "$log" | grep 'already been bootstrapped'; then
  claim lost-data $NODE
  replacement=$NODE
else
  exit 1
fi

id=$(etcdctl member list | grep $NODE | cut -d, -f1)
etcdctl member remove $id
etcdctl member add $replacement --peer-urls=http://$replacement:2380
ssh $replacement sudo systemctl start etcd

until etcdctl endpoint health --cluster; do sleep 30; done
