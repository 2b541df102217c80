# Finds the service that spends the most time on its own work, and compares its versions.
# A call counts toward its callee, which reports no span if it never answers.
spans=$(for id in $(traces --min-duration 250ms --limit 5 | tail -n +2 | cut -c1-16); do traces -v $id; done)
service=$(echo "$spans" | awk '
  /\|/ { match($0, /^ */); depth = RLENGTH; match($0, /[0-9.]+ms +\|/); time = substr($0, RSTART) + 0
    name[depth] = $1
    if ($1 == "->") { own[$2] += time; own[name[depth - 1]] -= time } else if (depth == 0) own[$1] += time }
  END { for (each in own) print own[each], each }' | sort -n | tail -1 | cut -d' ' -f2)
if echo "$spans" | grep "^ *$service .*service.version=v2.2.0"; then
  claim bad-release $service
else
  claim low-limit $service
fi
kubectl rollout undo deployment/$service
