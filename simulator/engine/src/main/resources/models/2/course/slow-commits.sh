# Looks for a process that keeps the disk busy. If there is none, the disk itself is slow.
latency=$(ssh $NODE iostat -x)
claim disk $NODE

pid=$(ssh $NODE ps aux | awk '$8 ~ /^D/ && $11 !~ /etcd/ {print $2}')
if [ -n "$pid" ]; then
  ssh $NODE sudo kill $pid
else
  escalate datacenter --node $NODE --evidence "slow fsync, and no other process uses the disk: $latency"
  until escalate status | grep -i resolved; do sleep 30; done
fi
ssh $NODE iostat -x
