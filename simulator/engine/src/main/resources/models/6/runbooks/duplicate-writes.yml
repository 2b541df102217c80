runbook: duplicate-writes
symptom: retried writes take effect more than once
alerts: [RetryStorm]
contact: Services
steps:
- do: Find the service whose calls time out
  run: promql 'sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_per_try_timeout[1m]))'
  done: { typed: per_try_timeout }
- do: Make it ignore repeated writes
  why: This stops the duplicates whatever their cause, but the calls still time out.
  run: kubectl set env deployment/$CALLEE IDEMPOTENCY=on
  done: { did: chaos service idempotency }
- do: Check whether its version or its settings changed when the timeouts began
  run: promql 'count by (instance) (last_over_time(app_build_info[10m])) > 1 or changes(app_config_revision[10m]) > 0'; kubectl rollout history deployment/$CALLEE
  done: { typed: rollout history }
  choose: [new revision, no change]
- do: Roll it back
  if: new revision
  why: In a drill, claim bad-release or bad-setting.
  run: kubectl rollout undo deployment/$CALLEE
  done: { did: chaos service rollback }
- do: Raise the caller's timeout above the response time
  if: no change
  why: The histogram envoy_http_downstream_rq_time of the callee has that time, in milliseconds. In a drill, claim slow-service.
  run: kubectl set env deployment/$CALLER TIMEOUT=$TIMEOUT
  done: { did: chaos service timeout }
- do: Verify that the retries have stopped
  run: alerts
  done: { resolved: RetryStorm }
