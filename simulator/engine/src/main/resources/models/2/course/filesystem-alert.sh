# Finds what uses the space or the inodes, stops its writer and deletes it.
usage=$(ssh $NODE 'df -h /; df -i /')
if ! echo "$usage" | grep -q 100%; then exit 1; fi
claim disk $NODE

if echo "$usage" | tail -1 | grep -q 100%; then
  spool=$(ssh $NODE sudo du --inodes -s '/var/spool/*' | sort -n | tail -1 | awk '{print $2}')
  ssh $NODE sudo systemctl stop $(basename $spool)
  ssh $NODE sudo rm -r $spool
else
  file=$(ssh $NODE sudo find /var -type f -size +1G | grep -v /member/ | head -1)
  pid=$(ssh $NODE sudo lsof -t $file)
  if [ -n "$pid" ]; then ssh $NODE sudo kill $pid; fi
  ssh $NODE sudo rm $file
fi

until etcdctl endpoint health --cluster; do sleep 30; done
