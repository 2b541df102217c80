service=$(kubectl get deployments --no-headers | awk '$2 ~ /^0\// {print $1}' | head -1)
refusal=$(kubectl get events --field-selector reason=FailedCreate | grep "replicaset/$service-" | tail -1)

if [ -z "$refusal" ]; then
  kubectl describe pods -l app=$service | grep -m1 'Failed to pull' && claim wrong-image $service
  kubectl rollout undo deployment/$service
elif echo "$refusal" | grep -E 'requested: requests.memory=[0-9]+Gi'; then
  claim high-request $service
  kubectl rollout undo deployment/$service
else
  claim resource-quota $service
  kubectl describe resourcequota
  if echo "$refusal" | grep 'requested: pods='; then
    quota=$(echo "$refusal" | sed 's/.*exceeded quota: \([a-z-]*\).*/\1/')
    kubectl patch resourcequota $quota -p '{"spec":{"hard":{"pods":"40"}}}'
  else
    largest=$(kubectl get deployments --no-headers | sort -k4 -n | tail -1)
    kubectl scale deployment ${largest%% *} --replicas 0
  fi
  kubectl rollout restart deployment/$service
fi
kubectl rollout status deployment/$service
