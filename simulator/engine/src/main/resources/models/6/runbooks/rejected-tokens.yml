runbook: rejected-tokens
symptom: services answer each other with 401
contact: Services
steps:
- do: Read the reason in the log of a service that rejects calls
  why: For invalid credentials without a change of the caller, use the runbook stale-secret.
  run: promql 'app_server_address_error_type:calls:rate2m{error_type="401"} > 0'; kubectl logs -l app=$CALLEE --prefix --since 1m --tail -1 | grep 'returning 401' | tail -10
  done: { typed: kubectl logs }
  choose: [invalid credentials, expired or early, offset returns]
- do: Restore the variable that names the caller's key
  if: invalid credentials
  why: Compare the revisions with kubectl rollout history --revision. The latest one need not be the cause.
  run: kubectl set env deployment/$CALLER $VARIABLE-
  done: { typed: set env }
- do: Find the node whose clock is wrong
  if: expired or early
  why: Pods use the clock of their node, so restarting them does not help.
  run: promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 1'
  done: { typed: node_time_seconds }
- do: Restart its time daemon, which steps the clock
  if: expired or early
  run: ssh $NODE sudo systemctl restart ntp
  done: { typed: restart ntp }
- do: Have the clock repaired, and then step it again
  if: offset returns
  why: Draining the node protects users meanwhile. Uncordon it afterwards.
  run: |
    escalate datacenter --node $NODE --evidence 'the clock drifts again after a step'
    until escalate status | grep resolved; do sleep 15; done
    ssh $NODE sudo systemctl restart ntp
  done: { did: chaos escalate }
- do: Verify that the rejections have ended
  why: Check again after a minute, because a drifting clock takes that long to pass the leeway.
  run: promql 'rate(http_client_request_duration_seconds_count{error_type="401"}[1m]) > 0'
  done:
    typed: http_client_request
    promql: absent(rate(http_client_request_duration_seconds_count{error_type="401"}[1m]) > 0)
