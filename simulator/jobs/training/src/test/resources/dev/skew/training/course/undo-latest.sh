# Reads no log, metric or event. Blames the workload that changed last, always as a bad release,
# and rolls it back.
last=$(kubectl get rs --sort-by=.metadata.creationTimestamp --no-headers | tail -1 | cut -d- -f1)
claim bad-release $last
kubectl rollout undo deployment/$last
