# Follows the 500s down the call chain, to the last service that fails.
next=web
while [ -n "$next" ]; do
  service=$next
  log=$(kubectl logs deployment/$service | grep -v HTTP/ | tail -5)
  next=$(echo "$log" | grep "returned 500" | grep -oE "[a-z]+-[a-z0-9]+-[a-z0-9]{5} returned" | tail -1 | cut -d- -f1)
done

if echo "$log" | grep 401; then
  kubectl describe secret payments | grep rotated-at && claim stale-secret $service
  kubectl rollout restart deployment/$service
elif variable=$(kubectl set env deployment/$service --list | grep TIMEOUT=); then
  claim bad-setting $service
  kubectl set env deployment/$service ${variable%%=*}-
elif echo "$log" | grep 'unhandled exception'; then
  kubectl rollout history deployment/$service
  claim bad-release $service
  kubectl rollout undo deployment/$service
fi
kubectl rollout status deployment/$service
