# Tells an empty cache from an unreachable one and from a slow origin.
if promql 'cache_entries < max_over_time(cache_entries[30m]) / 2' | grep cache=; then
  kubectl scale deployment/catalog --replicas 6
  claim cold-cache cache
elif promql 'sum(rate(cache_lookups_total[1m])) > 1' | grep '=>'; then
  kubectl rollout history deployment/catalog
  kubectl rollout undo deployment/catalog
  claim bad-release catalog
elif kubectl get endpoints cache | grep '<none>'; then
  kubectl get service cache -o wide
  kubectl apply -f manifests/service-cache.yaml
  claim wrong-selector cache
else
  variable=$(kubectl set env deployment/web --list | grep -o '^CACHE_[A-Z]*')
  kubectl set env deployment/web $variable-
  claim bad-setting web
fi
