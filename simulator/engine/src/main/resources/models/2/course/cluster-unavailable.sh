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
  ssh $survivor sudo systemctl stop etcd
  ssh $survivor sudo etcd --force-new-cluster --data-dir /var/lib/etcd
  ssh $survivor sudo systemctl start etcd
  for node in $lost; do
    etcdctl member add $node --peer-urls=http://$node:2380
    ssh $node sudo systemctl start etcd
    until etcdctl endpoint health --cluster; do :; done
  done
fi

until etcdctl endpoint health --cluster; do sleep 30; done
