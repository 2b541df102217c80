runbook: timeout-chain
symptom: requests time out at the start of a chain of services
alerts: [RetryStorm]
contact: Services
steps:
- do: Find the last slow service of the chain
  why: The query shows milliseconds, and the time of each service includes those that it calls. Leave out the first service, because its retries multiply its time. They also slow the services below the cause, so count a service as slow only above 300 ms, and above half the time of the slowest. If none is slow, take the first service.
  run: promql 'rate(envoy_http_downstream_rq_time_sum[1m]) / rate(envoy_http_downstream_rq_time_count[1m])'
  done: { typed: downstream_rq_time }
- do: Compare its request rate with that of its caller, and check both for changes
  why: The service has extra load if it receives over 1.5 times the requests that its caller sends to it, which the second query shows. A change of the caller can shorten a timeout or multiply its calls. The third query has a series only for a service whose revision is new.
  run: promql 'rate(envoy_http_downstream_rq_total[1m])'; promql 'rate(envoy_cluster_upstream_rq_total[1m])'; promql 'count by (instance) (last_over_time(app_build_info[10m])) > 1 or changes(app_config_revision[10m]) > 0'; kubectl rollout history deployment/$SERVICE
  done: { typed: rollout history }
  choose: [extra load, new revision, neither]
- do: Ask the application team to stop the load
  if: extra load
  why: In a drill, claim overload for the slow service.
  run: escalate application --service $SERVICE --evidence "request rate is $RATE/s, far above that of its caller"
  done: { did: chaos escalate }
- do: Roll back the service that changed
  if: new revision
  why: In a drill, claim bad-release or bad-setting for the service that changed.
  run: kubectl rollout undo deployment/$SERVICE
  done: { did: chaos service rollback }
- do: Give the first service a timeout above those below it
  if: neither
  why: A caller that gives up first retries work that is still running. Use --list to see the timeouts. In a drill, claim slow-service for the slow service.
  run: kubectl set env deployment/$ENTRY TIMEOUT=$TIMEOUT
  done: { did: chaos service timeout }
- do: Verify that the retries have stopped
  why: The alert counts the retries of the last minute, so it resolves some time after they stop.
  run: alerts
  done: { resolved: RetryStorm }
