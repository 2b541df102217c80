runbook: pod-quota
symptom: a quota prevents new pods
alerts: [QuotaExhausted]
contact: Services
steps:
- do: Compare the usage with the quota
  why: >-
    A refused pod never exists, so only the events of its replica set or job show it. If its request
    is a mistake, roll it back instead.
  run: kubectl get resourcequota; kubectl get events --field-selector reason=FailedCreate
  done: { typed: quota }
- do: Raise the quota
  why: >-
    Repeat this for each resource that is nearly used up, and leave room for the extra pods of rollouts
    and jobs. Scaling down a forgotten workload also makes room.
  run: kubectl patch resourcequota $QUOTA -p "{\"spec\":{\"hard\":{\"$RESOURCE\":\"$AMOUNT\"}}}"
  done: { did: chaos kube patch }
- do: Restart the workload that lacks pods
  why: Its controller can otherwise wait up to 17 minutes before it tries again.
  run: kubectl rollout restart $WORKLOAD; kubectl rollout status $WORKLOAD
  done: { did: chaos kube restart }
