# Tells a dead machine, a dead process and a frozen process apart.
unit=$(ssh $NODE systemctl is-active etcd 2>&1)
if [ $? = 255 ]; then
  claim machine-down $NODE
  escalate datacenter --node $NODE --evidence "$unit"
elif [ "$unit" != active ]; then
  claim crash $NODE
  ssh $NODE sudo systemctl start etcd
else
  pid=$(ssh $NODE ps aux | awk '$8 ~ /^T/ {print $2}')
  claim pause $NODE
  ssh $NODE sudo kill -CONT $pid
fi

until etcdctl endpoint health --cluster; do sleep 30; done
