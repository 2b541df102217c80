# Makes retries safe first, then removes the reason for them.
callee=$(promql 'topk(1, sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_per_try_timeout[1m])))' |
  grep -o -E 'payments|shipping')
claim slow-service $callee
kubectl set env deployment/$callee IDEMPOTENCY=on

if kubectl rollout history deployment/$callee | grep '^2 '; then
  kubectl rollout undo deployment/$callee
else
  kubectl set env deployment/checkout --list
  kubectl set env deployment/checkout $(echo $callee | tr a-z A-Z)_TIMEOUT=600ms
fi

while promql 'rate(envoy_cluster_upstream_rq_per_try_timeout[1m]) > 0' | grep $callee; do :; done
