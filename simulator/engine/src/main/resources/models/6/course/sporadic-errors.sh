# Reads why the calls are rejected. Steps a wrong clock, and escalates if the offset comes back.
skewed() { promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 1' | grep -o 'kubernetes-[0-9]' | sort -u | grep .; }

edge=$(promql 'topk(1, app_server_address_error_type:calls:rate2m{error_type="401"})')
caller=$(echo "$edge" | grep -oP 'app="\K[a-z]+')
callee=$(echo "$edge" | grep -oP 'server_address="\K[a-z]+')
if kubectl logs -l app=$callee --since 1m --tail -1 | grep -m3 'invalid credentials'; then
  variable=$(kubectl set env deployment/$caller --list | grep -io "^${callee}_[A-Z_]*")
  kubectl set env deployment/$caller $variable-
  claim bad-setting $caller
  exit
fi

node=$(skewed)
unit=$(ssh $node systemctl is-active ntp)
ssh $node sudo systemctl restart ntp
sleep 20
if skewed; then
  escalate datacenter --node $node --evidence 'the clock drifts again after a step'
  claim clock-drift $node
  until escalate status | grep resolved; do sleep 15; done
  ssh $node sudo systemctl restart ntp
elif [ $unit = inactive ]; then
  claim ntp-stopped $node
else
  claim clock-skew $node
fi
