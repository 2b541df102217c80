# One service is slow, and callers time out before their dependencies do.
runbook: cascading-timeouts
symptom: requests time out across services, even those with no slow dependency
alerts: [TimeoutEffectivenessLow, LatencyHigh, RetryStorm]
contact: Services
steps:
- do: Identify the slow service
  run: promql 'histogram_quantile(0.99, sum by (le, service, destination) (rate(http_request_duration_seconds_bucket[1m])))'
  done: { typed: http_request_duration_seconds }
- do: Find the caller whose timeout is shorter than those of its dependencies
  run: promql request_timeout_seconds
  done: { typed: request_timeout_seconds }
- do: Shed non-critical traffic
  why: Queues must drain before other mitigations can take effect.
  run: chaos service shed --service $ENTRY --by non-critical
  done: { did: chaos service shed }
- do: Set each timeout to 1.5 times the sum of the downstream timeouts
  run: chaos service timeout-budget
  done: { did: chaos service timeout-budget }
- do: Serve stale reads from caches
  why: A stale response is better than an error while the dependency is slow.
  run: chaos service cache --mode stale
  done:
    did: chaos service cache
    promql: |
      sum(rate(envoy_cluster_upstream_rq_per_try_timeout[30s]))
      / sum(rate(envoy_cluster_upstream_rq_total[30s])) < 0.05
- do: Stop shedding traffic
  run: chaos service shed --service $ENTRY --by none
  done: { did: chaos service shed --by none }
- do: Stop serving stale reads once requests succeed without them
  why: The incident is not resolved until then. Use chaos service reset --setting cache.
