# Skips a message only if the other partitions are being consumed.
partitions=$(queuectl list emails)
blocked=$(echo "$partitions" | awk 'NR > 1 && $5 > 3 {print $2}')
consumer=$(echo "$partitions" | awk 'NR == 2 {print $6}')

if ! kubectl get deployment $consumer; then
  kubectl apply -f manifests/deployment-$consumer.yaml
  claim deleted-workload $consumer
elif [ $(echo $blocked | wc -w) = 1 ]; then
  queuectl skip emails --partition $blocked
  claim poison-message emails
elif error=$(kubectl logs deployment/$consumer | grep -v HTTP/ | tail -20 | grep -m1 -oE '[a-z]+ returned 5.*'); then
  escalate vendor --service ${error%% *} --evidence "$error"
  claim failing-service ${error%% *}
else
  kubectl rollout history deployment/$consumer
  kubectl rollout undo deployment/$consumer
  claim bad-release $consumer
fi
