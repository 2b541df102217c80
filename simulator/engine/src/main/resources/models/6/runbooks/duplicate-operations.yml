# Responses arrive after callers time out, so retries repeat completed work.
runbook: duplicate-operations
symptom: customers are charged twice or orders are duplicated
alerts: [RetryStorm, TimeoutEffectivenessLow]
contact: Services
steps:
- do: Check the retry ratio of each layer
  run: promql 'sum by (layer) (rate(requests_total{retry="true"}[1m])) / sum by (layer) (rate(requests_total[1m]))'
  done: { typed: requests_total }
- do: Identify the service whose responses exceed the timeout
  why: When fewer than 70% of responses arrive in time, timeouts do more harm than good.
  run: promql '1 - sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_per_try_timeout[1m])) / sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_total[1m]))'
  done: { typed: per_try_timeout }
- do: Enable idempotency keys
  why: Idempotency keys stop duplicate writes regardless of their cause.
  run: chaos service idempotency --service $CALLEE
  done: { did: chaos service idempotency }
- do: Enable circuit breakers
  why: A caller should stop sending requests when most of them fail.
  run: chaos service breaker --state auto --edge $CALLER:$CALLEE
  done: { did: chaos service breaker }
- do: Double the timeout
  run: chaos service patience --factor 2 --edge $CALLER:$CALLEE
  done:
    did: chaos service patience
    promql: |
      sum(rate(envoy_cluster_upstream_rq_per_try_timeout[30s]))
      / sum(rate(envoy_cluster_upstream_rq_total[30s])) < 0.05
- do: List the retried requests
  why: Duplicates created before the keys were enabled must be reversed for each customer.
  run: SELECT layer, count(*) AS retried FROM requests WHERE retry_count > 0 GROUP BY layer;
  done: { typed: retry_count }
