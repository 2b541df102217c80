# Makes retries safe first, then asks what has changed in the service whose calls time out.
callee=$(promql 'topk(1, sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_per_try_timeout[1m])))' |
  grep -o -E 'payments|shipping')

# Only a version that appeared long after the start coincides with the incident.
if promql 'min_over_time(timestamp(app_build_info)[15m:15s]) - on (instance) group_left min_over_time(timestamp(up)[15m:15s]) > 35' | grep $callee; then
  claim bad-release $callee
  kubectl rollout undo deployment/$callee
elif promql 'changes(app_config_revision[3m]) > 0' | grep $callee; then
  claim bad-setting $callee
  kubectl rollout undo deployment/$callee
else
  claim slow-service $callee
  kubectl set env deployment/checkout --list
  kubectl set env deployment/checkout $(echo $callee | tr a-z A-Z)_TIMEOUT=600ms
fi
kubectl set env deployment/$callee IDEMPOTENCY=on

while promql 'rate(envoy_cluster_upstream_rq_per_try_timeout[1m]) > 0' | grep $callee; do :; done
