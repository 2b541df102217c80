# Compares the configured time server with an independent one before it steps any clock.
skewed() { promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1' | grep -o 'etcd-[0-9]'; }
offset() { ssh $NODE ntpdate -q $1 | grep -o 'offset [-+0-9.]*' | head -1 | cut -d' ' -f2; }

nodes=$(skewed)
claim clock-skew $(echo $nodes | tr ' ' ,)

own=$(offset ntp-a)
other=$(offset ntp-b)
difference=$((${own%.*} - ${other%.*}))
# The clock may be slewing, by up to 5 s a minute.
if [ ${difference#-} -gt 10 ]; then
  escalate network --node $NODE --evidence "the offset is $own s to ntp-a, but $other s to ntp-b"
  until escalate status | grep -i resolved; do sleep 30; done
fi

for node in etcd-0 etcd-1 etcd-2; do
  ssh $node sudo systemctl restart chronyd
done
sleep 30
skewed
