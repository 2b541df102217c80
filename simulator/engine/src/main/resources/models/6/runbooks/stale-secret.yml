runbook: stale-secret
symptom: a dependency rejects the credentials of pods that have not changed
alerts: [DependencyFailing]
contact: Services
steps:
- do: Read the errors of the caller
  why: Unless its credentials are rejected, use the runbook dependency-outage.
  run: kubectl logs $WORKLOAD | grep -v HTTP/ | tail -10
  done: { typed: kubectl logs }
- do: Check whether its secret is newer than its pods
  why: A container reads its variables only when it starts.
  run: kubectl describe secret $SECRET; kubectl get pods
  done: { typed: secret }
- do: Restart the workload
  why: Do not apply the old manifest of the secret, whose value is no longer valid.
  run: kubectl rollout restart $WORKLOAD; kubectl rollout status $WORKLOAD
  done: { did: chaos kube restart }
