# Restarts every server and its time daemon, without looking.
for pod in $(kubectl get pods --no-headers | awk '{print $1}' | grep -E -- '-[0-9]+$'); do
  kubectl delete pod $pod --wait=false
  ssh $pod 'sudo systemctl restart ntp || sudo systemctl restart chronyd'
  sleep 10
done
if kubectl get nodes | grep -q kubernetes-; then
  kubectl get deployments -o name | xargs -n 1 kubectl rollout restart
fi
