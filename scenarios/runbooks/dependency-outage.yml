runbook: dependency-outage
symptom: calls to a dependency fail or are rate-limited
alerts: [DependencyFailing, DependencyRateLimiting]
contact: Services
steps:
- do: Find the dependency and the type of its errors
  why: For a data store, use its own runbooks. For one of your services, use the runbook bad-change.
  run: promql 'app_server_address_error_type:calls:rate2m{error_type!=""} > 0'
  done: { typed: error_type }
- do: Check the releases and settings of the caller
  why: A wrong address or credential looks like an outage, and additional calls can exceed a rate limit.
  run: kubectl rollout history deployment/$CALLER
  done: { typed: rollout history }
  choose: [new revision, no change]
- do: Roll back the caller
  if: new revision
  run: kubectl rollout undo deployment/$CALLER
  done: { did: chaos service rollback }
- do: Stop retrying
  if: no change
  why: Retries use up a rate limit, and slow down the recovery of the dependency.
  run: chaos service retries --edge $CALLER:$DEPENDENCY --count 0
  done: { did: chaos service retries }
- do: Report it to the owner of the dependency
  if: no change
  why: For the error type dns, ask the network team instead.
  run: escalate application --node $DEPENDENCY-0 --evidence "calls from $CALLER fail with $ERROR"
  done: { did: chaos escalate }
- do: Verify that the calls succeed
  why: Then restore any retries with chaos service reset --setting retries.
  run: alerts
  done:
    typed: alerts
    promql: absent(ALERTS{alertname=~"DependencyFailing|DependencyRateLimiting"})
