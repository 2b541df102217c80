# Finds the last slow service of the chain, then asks what changed there: its load or its release.
# The query returns the slow services, and those that receive many more requests than their caller sends.
signs=$(promql 'rate(envoy_http_downstream_rq_time_sum[1m]) / rate(envoy_http_downstream_rq_time_count[1m]) > 300
  or sum by (envoy_cluster_name) (label_replace(rate(envoy_http_downstream_rq_total[1m]), "envoy_cluster_name", "$1", "instance", "(.+)-.*"))
  / sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_total[1m])) > 1.5')
for service in gateway storefront catalog database; do
  if echo "$signs" | grep -q $service; then culprit=$service; fi
done

if load=$(echo "$signs" | grep "envoy_cluster_name=.$culprit"); then
  claim overload $culprit
  escalate application --node $culprit-0 --evidence "request rate, relative to that of its caller: $load"
else
  claim slow-service $culprit
  if kubectl rollout history deployment/$culprit | grep '^2 '; then
    kubectl rollout undo deployment/$culprit
  else
    kubectl set env deployment/gateway --list
    kubectl set env deployment/gateway STOREFRONT_TIMEOUT=3s
  fi
fi

while promql 'rate(envoy_cluster_upstream_rq_per_try_timeout[1m]) > 0' | grep storefront; do :; done
