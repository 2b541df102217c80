pod=$(kubectl get pods --no-headers | awk '$4 > 0 {print $1}' | head -1)
service=${pod%%-*}
state=$(kubectl describe pod $pod)

# What the latest revision has changed.
for revision in $(kubectl rollout history deployment/$service | grep -oE "^[0-9]+" | tail -2); do
  old=$new
  new=$(kubectl rollout history deployment/$service --revision $revision)
done
added=$(echo "$new" | grep -vxF "$old")

if ! echo "$state" | grep OOMKilled; then
  echo "$state" | grep 'Liveness probe failed' && claim bad-probe $service
elif echo "$added" | grep Image:; then
  claim bad-release $service
else
  claim low-limit $service
fi
kubectl rollout undo deployment/$service
kubectl rollout status deployment/$service
