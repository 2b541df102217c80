# Stops the processes that keep a disk busy. If the latency stays high, the disk itself is slow.
slow() {
  promql 'irate(etcd_disk_wal_fsync_duration_seconds_sum[1m]) / irate(etcd_disk_wal_fsync_duration_seconds_count[1m]) > 0.1' |
    grep -o 'etcd-[0-9]'
}

for node in $(slow); do
  pid=$(ssh $node ps aux | awk '$8 ~ /^D/ && $11 !~ /etcd/ {print $2}')
  if [ -n "$pid" ]; then
    claim io-hog $node
    ssh $node sudo kill $pid
    sleep 30
  fi
done

if node=$(slow); then
  claim disk $node
  ssh $node iostat -x | escalate datacenter --node $node
  until escalate status | grep -i resolved; do sleep 30; done
fi
