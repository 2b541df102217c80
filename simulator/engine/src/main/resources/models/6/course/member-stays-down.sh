# Reads why the member is down, and replaces it only if its machine or its data is gone.
peer=etcd-0
if [ "$NODE" = etcd-0 ]; then peer=etcd-1; fi
export ETCDCTL_ENDPOINTS=http://$peer:2379

replace_with() {
  etcdctl member remove $(etcdctl member list | grep $NODE | cut -d, -f1)
  etcdctl member add $1 --peer-urls=http://$1:2380 | grep ^ETCD_ | ssh $1 sudo tee -a /etc/default/etcd
  ssh $1 sudo systemctl start etcd
}

log=$(ssh $NODE journalctl -u etcd -n 20 2>&1)
if [ $? = 255 ]; then
  claim machine-down $NODE
  replace_with etcd-3
elif echo "$log" | grep 'already been bootstrapped'; then
  claim lost-data $NODE
  ssh $NODE sudo systemctl stop etcd
  replace_with $NODE
elif echo "$log" | grep 'error listing data dir'; then
  claim permissions $NODE
  ssh $NODE sudo chown -R etcd:etcd /var/lib/etcd
elif echo "$log" | grep 'no space left'; then
  claim disk-full $NODE
  file=$(ssh $NODE sudo find /var/log -type f -size +1G)
  ssh $NODE sudo kill $(ssh $NODE sudo lsof -t $file)
  ssh $NODE sudo rm $file
fi

until etcdctl endpoint health --cluster; do sleep 30; done
