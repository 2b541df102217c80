# Forces a new cluster only if the data of the failed members is gone.
up=$(promql 'up{job="etcd"}')
down=$(echo "$up" | grep '=> 0' | grep -o 'etcd-[0-9]')
survivor=$(echo "$up" | grep '=> 1' | grep -o 'etcd-[0-9]')
claim crash $(echo $down | tr ' ' ,)
export ETCDCTL_ENDPOINTS=http://$survivor:2379

unreachable= lost=
for node in $down; do
  files=$(ssh $node sudo ls /var/lib/etcd/member/wal 2>&1)
  case $? in
    0) ssh $node sudo systemctl start etcd ;;
    255) unreachable="$unreachable $node" evidence=$files ;;
    *) lost="$lost $node" ;;
  esac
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
