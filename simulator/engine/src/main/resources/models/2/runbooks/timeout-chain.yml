runbook: timeout-chain
symptom: requests time out at the start of a chain of services
alerts: [RetryStorm]
contact: Services
steps:
- do: Find the last slow service of the chain
  why: The time of each service includes those that it calls.
  run: promql 'rate(envoy_http_downstream_rq_time_sum[1m]) / rate(envoy_http_downstream_rq_time_count[1m])'
  done: { typed: downstream_rq_time }
- do: Compare its request rate with that of its caller, and check its releases
  run: promql 'rate(envoy_http_downstream_rq_total[1m])'; kubectl rollout history deployment/$SERVICE
  done: { typed: rollout history }
  choose: [extra load, new revision, neither]
- do: Ask the application team to stop the load
  if: extra load
  run: escalate application --node $SERVICE-0 --evidence "request rate is $RATE/s, far above that of its caller"
  done: { did: chaos escalate }
- do: Roll it back
  if: new revision
  run: kubectl rollout undo deployment/$SERVICE
  done: { did: chaos service rollback }
- do: Give the first service a timeout above those below it
  if: neither
  why: A caller that gives up first retries work that is still running. Use --list to see the timeouts.
  run: kubectl set env deployment/$ENTRY TIMEOUT=$TIMEOUT
  done: { did: chaos service timeout }
- do: Verify that the retries have stopped
  run: alerts
  done: { resolved: RetryStorm }
