for service in $(kubectl get endpoints | awk '$2 == "<none>" {print $1}'); do
  if ! kubectl get deployment $service; then
    claim deleted-workload $service
    kubectl apply -f ~/manifests/deployment-$service.yaml
    kubectl rollout status deployment/$service
    exit
  fi
done

pod=$(kubectl get pods --no-headers | awk '($2 == "0/1" && $NF ~ /m/) || $4 > 0 {print $1}' | head -1)
service=${pod%%-*}
events=$(kubectl describe pod $pod | grep Warning)

if echo "$events" | grep "couldn't find key"; then
  claim missing-key $service
elif echo "$events" | grep 'probe failed.*404'; then
  claim bad-probe $service
fi
kubectl rollout history deployment/$service
kubectl rollout undo deployment/$service
kubectl rollout status deployment/$service
