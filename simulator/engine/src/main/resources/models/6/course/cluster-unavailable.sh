# Reads why each member is down. Forces a new cluster only if the data of both is gone.
up=$(promql 'up{job="etcd"}')
down=$(echo "$up" | grep '=> 0' | grep -o 'etcd-[0-9]')
survivor=$(echo "$up" | grep '=> 1' | grep -o 'etcd-[0-9]')
export ETCDCTL_ENDPOINTS=http://$survivor:2379

unreachable= lost=
for node in $down; do
  log=$(ssh $node 'journalctl -u etcd -n 20; sudo ls /var/lib/etcd/member/wal' 2>&1)
  status=$?
  if [ $status = 255 ]; then
    claim machine-down $node
    unreachable="$unreachable $node" evidence=$log
  elif [ $status != 0 ]; then
    claim lost-data $node
    lost="$lost $node"
  elif echo "$log" | grep 'error listing data dir'; then
    claim permissions $node
    ssh $node sudo chown -R etcd:etcd /var/lib/etcd
  elif echo "$log" | grep 'no space left'; then
    claim disk-full $node
    file=$(ssh $node sudo find /var/log -type f -size +1G)
    ssh $node "sudo kill $(ssh $node sudo lsof -t $file); sudo rm $file"
  else
    claim crash $node
    ssh $node sudo systemctl start etcd
  fi
done

if [ -n "$unreachable" ]; then
  escalate datacenter --node $(echo $unreachable | tr ' ' ,) --evidence "$evidence"
elif [ "$(echo $lost | wc -w)" = 2 ]; then
  # Empty members that reach no other member would form a cluster of their own.
  for node in $lost; do ssh $node sudo systemctl stop etcd; done
  ssh $survivor sudo systemctl stop etcd
  echo ETCD_FORCE_NEW_CLUSTER=true | ssh $survivor sudo tee -a /etc/default/etcd
  ssh $survivor sudo systemctl start etcd
  ssh $survivor sudo sed -i /FORCE_NEW_CLUSTER/d /etc/default/etcd
  for node in $lost; do
    until added=$(etcdctl member add $node --peer-urls=http://$node:2380); do sleep 5; done
    echo "$added" | grep ^ETCD_ | ssh $node sudo tee -a /etc/default/etcd
    ssh $node sudo systemctl start etcd
  done
fi

until etcdctl endpoint health --cluster; do sleep 30; done
