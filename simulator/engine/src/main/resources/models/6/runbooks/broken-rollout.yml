runbook: broken-rollout
symptom: new pods do not start, keep restarting or are throttled
alerts: [PodCannotStart, PodUnschedulable, RolloutStuck, ContainerThrottled, AutoscalerAtMaximum]
contact: Services
steps:
- do: Find the pods that fail, and why
  why: >-
    Events name a missing image or key, a failed probe and a request that fits on no node. For a pod
    that restarts, kubectl describe pod shows the last state, such as OOMKilled.
  run: kubectl get pods; kubectl get events --field-selector type=Warning
  done: { typed: kubectl get }
- do: Check what the latest revision has changed
  why: >-
    Add --revision to see a template. If containers are killed or throttled at an unchanged limit,
    suspect the image. If nothing changed, look for a lost node or for more traffic.
  run: kubectl rollout history $WORKLOAD
  done: { typed: rollout history }
  choose: [deployment, stateful set]
- do: Roll back
  why: Deleting a pod or restarting the workload runs the same template again.
  run: kubectl rollout undo $WORKLOAD
  done: { did: chaos kube undo }
- do: Delete the broken pod
  if: stateful set
  why: A stateful set waits for it to become ready, even after the rollback.
  run: kubectl delete pod $POD
  done: { did: chaos kube delete }
- do: Verify that the rollout finishes
  run: kubectl rollout status $WORKLOAD
  done: { typed: rollout status }
