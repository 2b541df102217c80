# Steps the clock, and escalates if the offset comes back.
skewed() { promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1' | grep instance; }

skewed
claim clock-skew $NODE
ssh $NODE ntpq -p
ssh $NODE sudo systemctl restart ntp

sleep 30
if offset=$(skewed); then
  escalate datacenter --node $NODE --evidence "the clock drifts again after a step: $offset"
  until escalate status | grep -i resolved; do sleep 30; done
  ssh $NODE sudo systemctl restart ntp
  sleep 30
  skewed
fi
