# Follows the 500s down the call chain, to the last service that fails.
next=web
while [ -n "$next" ]; do
  service=$next
  log=$(kubectl logs deployment/$service | grep -v HTTP/ | tail -5)
  next=$(echo "$log" | grep "returned 500" | grep -oE "[a-z]+-[a-z0-9]+-[a-z0-9]{5} returned" | tail -1 | cut -d- -f1)
done

if empty=$(kubectl get endpoints | grep '<none>'); then
  service=${empty%% *}
  kubectl describe service $service | grep Selector
  claim wrong-selector $service
  kubectl apply -f ~/manifests/service-$service.yaml
elif variable=$(kubectl set env deployment/$service --list | grep -E '(TIMEOUT|HOST)='); then
  claim bad-setting $service
  kubectl set env deployment/$service ${variable%%=*}-
else
  # Goes back to the latest revision with another image.
  image=$(kubectl get deployment $service -o jsonpath='{.spec.template.spec.containers[0].image}')
  for revision in $(kubectl rollout history deployment/$service | grep -oE '^[0-9]+' | sort -rn | tail -n +2); do
    kubectl rollout history deployment/$service --revision $revision | grep -F $image || break
  done
  claim bad-release $service
  kubectl rollout undo deployment/$service --to-revision $revision
fi
kubectl rollout status deployment/$service
