runbook: cron-job
symptom: a cron job fails, hangs or no longer runs
alerts: [CronJobNotSucceeding, CronJobSuspended]
contact: Services
steps:
- do: Check its last runs
  why: With the concurrency policy Forbid, one job that never ends blocks all later ones.
  run: kubectl get cronjobs,jobs,pods
  done: { typed: kubectl get }
  choose: [suspended, job fails or hangs]
- do: Resume it
  if: suspended
  run: kubectl patch cronjob $NAME -p '{"spec":{"suspend":false}}'
  done: { did: chaos kube patch }
- do: Restore its template
  if: job fails or hangs
  why: A cron job has no rollout history. Read the log of the job first, with kubectl logs.
  run: kubectl apply -f ~/manifests/cronjob-$NAME.yaml
  done: { did: chaos kube apply }
- do: Delete the broken job
  if: job fails or hangs
  why: A job keeps the template that it was created with.
  run: kubectl delete job $JOB
  done: { did: chaos kube delete }
- do: Run it now, and verify that it succeeds
  run: kubectl create job $NAME-manual --from cronjob/$NAME; kubectl wait job/$NAME-manual --for condition=Complete --timeout 5m
  done: { did: chaos kube trigger }
