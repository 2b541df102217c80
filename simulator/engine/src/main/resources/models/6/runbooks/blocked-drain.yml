runbook: blocked-drain
symptom: a disruption budget prevents the drain of a node
alerts: [DrainBlocked]
contact: Infrastructure
steps:
- do: Find the budget that allows no disruption
  why: If some of its pods are not ready, repair those instead.
  run: kubectl get pdb; kubectl get pods -o wide
  done: { typed: pdb }
- do: Add a replica
  why: The budget then allows one eviction. Deleting the pod would bypass it.
  run: kubectl scale $WORKLOAD --replicas $REPLICAS
  done: { did: chaos kube scale }
- do: Verify that the pods have left the node
  run: kubectl get pods -o wide
  done:
    typed: get pods
    promql: absent(ALERTS{alertname="DrainBlocked"})
