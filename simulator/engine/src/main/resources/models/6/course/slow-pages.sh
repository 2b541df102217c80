dashboard services | grep -E 'warn|page'
throttled='sum by (container) (rate(container_cpu_cfs_throttled_periods_total[5m])) / sum by (container) (rate(container_cpu_cfs_periods_total[5m]) > 0)'
service=$(promql "topk(1, $throttled)" | cut -d'"' -f2)

# What the latest revision has changed.
for revision in $(kubectl rollout history deployment/$service | grep -oE "^[0-9]+" | tail -2); do
  old=$new
  new=$(kubectl rollout history deployment/$service --revision $revision)
done

if echo "$new" | grep -vxF "$old" | grep Image:; then
  claim bad-release $service
else
  claim low-limit $service
fi
kubectl rollout undo deployment/$service
kubectl rollout status deployment/$service
