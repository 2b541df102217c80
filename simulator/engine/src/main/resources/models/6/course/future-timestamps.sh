# Reads the state of the daemon, then steps the clock and watches whether the offset returns.
skewed() { promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1' | grep instance; }
repaired_by() {
  escalate $1 --node $node --evidence "$2"
  until escalate status | grep -i resolved; do sleep 30; done
  ssh $node sudo systemctl restart ntp
}

node=$(skewed | grep -o 'store-[0-9]')
unit=$(ssh $node systemctl is-active ntp)
ssh $node sudo systemctl restart ntp
sleep 30

if ! offset=$(skewed); then
  if [ $unit = inactive ]; then claim ntp-stopped $node; else claim clock-skew $node; fi
elif promql 'abs(delta((node_time_seconds - timestamp(node_time_seconds))[30s:15s])) > 0.1' | grep $node; then
  claim clock-drift $node
  repaired_by datacenter "the clock drifts again after a step: $offset"
else
  claim time-source $node
  repaired_by network "the clock agrees with its time server, but is wrong: $offset"
fi
sleep 30
skewed
