runbook: dependency-outage
symptom: calls to a dependency fail, time out or are rate-limited
alerts: [DependencyFailing, DependencyRateLimiting]
contact: Services
steps:
- do: Find the dependency and the type of its errors
  why: >-
    For a data store, use its own runbooks. For one of your services, use the runbook bad-change.
    A provider has a status page at https://status.NAME.example, which can be minutes late.
  run: promql 'app_server_address_error_type:calls:rate2m{error_type!=""} > 0'
  done: { typed: error_type }
- do: Check the releases and settings of the caller
  why: >-
    A wrong address or credential looks like an outage, and additional calls can exceed a rate limit.
    Compare the rate of calls with its earlier value.
  run: kubectl rollout history deployment/$CALLER
  done: { typed: rollout history }
  choose: [new revision, no change, optional call, failed lookups]
- do: Roll back the caller
  if: new revision
  run: kubectl rollout undo deployment/$CALLER
  done: { typed: rollout undo }
- do: Report it to the vendor
  if: no change
  why: Retries use up a rate limit and delay the recovery. A variable such as PAYMENTS_RETRIES=0 stops them.
  run: curl -s https://status.$DEPENDENCY.example; escalate vendor --service $DEPENDENCY --evidence "calls from $CALLER fail with $ERROR"
  done: { did: chaos escalate }
- do: Stop waiting for it, and then report it to the vendor
  if: optional call
  why: Requests succeed without it. The variable begins with its name in capitals, such as REVIEWS_TIMEOUT.
  run: kubectl set env deployment/$CALLER $VARIABLE=200ms; escalate vendor --service $DEPENDENCY --evidence "calls from $CALLER time out"
  done: { did: chaos escalate }
- do: Report it to the network team
  if: failed lookups
  why: Do not restart callers that still work, because they would lose the cached address.
  run: escalate network --service $DEPENDENCY --evidence "lookups from $CALLER fail; $(kubectl exec deployment/$CALLER -- nslookup $DEPENDENCY 2>&1)"
  done: { did: chaos escalate }
- do: Verify that the calls succeed
  run: alerts
  done:
    typed: alerts
    promql: absent(ALERTS{alertname=~"DependencyFailing|DependencyRateLimiting"})
