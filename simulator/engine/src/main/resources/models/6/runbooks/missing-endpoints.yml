runbook: missing-endpoints
symptom: a service has no endpoints, or a workload has disappeared
alerts: [ServiceWithoutEndpoints, WorkloadMissing]
contact: Services
steps:
- do: Compare the selectors with the labels of the pods
  why: If the pods match and are not ready, use the runbook broken-rollout.
  run: kubectl get services -o wide; kubectl get pods --show-labels
  done: { typed: kubectl get }
  choose: [labels differ, no workload]
- do: Restore the service
  if: labels differ
  run: kubectl apply -f ~/manifests/service-$NAME.yaml
  done: { did: chaos kube apply }
- do: Create the workload again
  if: no workload
  why: A stateful set gets its volumes back, because claims outlive it.
  run: kubectl apply -f ~/manifests/$KIND-$NAME.yaml
  done: { did: chaos kube apply }
- do: Verify that the service has endpoints
  why: To test it as a caller does, run kubectl exec deployment/CALLER -- nc -zv SERVICE PORT.
  run: kubectl get endpoints
  done:
    typed: get endpoints
    promql: absent(ALERTS{alertname="ServiceWithoutEndpoints"})
