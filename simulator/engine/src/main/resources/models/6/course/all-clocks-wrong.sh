# Compares the configured time server with an independent one before it steps any clock.
skewed() { promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1' | grep -o 'etcd-[0-9]'; }
offset() { ssh $NODE "chronyd -Q 'server $1 iburst'" 2>&1 | grep -o 'wrong by [-0-9.]*' | cut -d' ' -f3; }
repair_source() {
  claim time-source $list
  escalate network --service ntp-a --evidence "$1"
  until escalate status | grep -i resolved; do sleep 30; done
}

nodes=$(skewed)
list=$(echo $nodes | tr ' ' ,)
own=$(offset ntp-a)
other=$(offset ntp-b)

if [ -z "$own" ]; then
  # A clock without a source drifts by milliseconds, so something else has set it.
  claim clock-skew $list
  repair_source 'ntp-a does not answer, but ntp-b does'
elif difference=$((${own%.*} - ${other%.*})); [ ${difference#-} -gt 10 ]; then
  repair_source "the offset is $own s to ntp-a, but $other s to ntp-b"
elif ssh $NODE systemctl is-active chronyd; then
  claim clock-skew $list
else
  claim ntp-stopped $list
fi

for node in $nodes; do ssh $node sudo systemctl restart chronyd; done
sleep 30
skewed
