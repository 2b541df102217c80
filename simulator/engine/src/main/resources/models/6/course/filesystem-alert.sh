# Finds what uses the space or the inodes on each host, stops its writer and deletes it.
nodes=$(promql 'node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.03
  or node_filesystem_files_free / node_filesystem_files < 0.05' | grep -o 'etcd-[0-9]' | sort -u)
first=$(echo "$nodes" | head -1)

if ssh $first df -i / | grep 100%; then
  claim inodes $first
  spool=$(ssh $first sudo du --inodes -s '/var/spool/*' | sort -n | tail -1 | awk '{print $2}')
  ssh $first sudo systemctl stop $(basename $spool)
  ssh $first sudo rm -r $spool
else
  claim disk-full $(echo $nodes | tr ' ' ,)
  for node in $nodes; do
    file=$(ssh $node sudo find /var -type f -size +1G | grep -v /member/ | head -1)
    pid=$(ssh $node sudo lsof -t $file)
    if [ -n "$pid" ]; then ssh $node sudo kill $pid; fi
    ssh $node sudo rm $file
  done
fi

until etcdctl endpoint health --cluster; do sleep 30; done
