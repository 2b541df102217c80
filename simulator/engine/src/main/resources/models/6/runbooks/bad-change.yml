runbook: bad-change
symptom: users get errors or slow responses from an application
alerts: [ErrorBudgetBurn, LatencyBudgetBurn, ServiceErrorBudgetBurn, ServiceLatencyBudgetBurn, ScheduledJobFailing]
contact: Services
steps:
- do: Find the last service of the chain that fails or is slow
  why: Its callers inherit its errors and its latency. If a warning names a pool, a cache or a dependency, use its runbook too.
  run: dashboard services
  done: { typed: dashboard services }
- do: Find the revision that explains the errors in its log
  why: >-
    Add --revision N to see an image and its variables. If nothing changed before the symptom began,
    use the runbook dependency-outage.
  run: kubectl rollout history deployment/$SERVICE; kubectl logs deployment/$SERVICE | grep -v HTTP/ | tail -10
  done: { typed: rollout history }
  choose: [latest revision, earlier revision]
- do: Roll back the latest change
  if: latest revision
  why: Do not wait for an explanation. A restart runs the same change again.
  run: kubectl rollout undo deployment/$SERVICE
  done: { typed: rollout undo }
- do: Return to the revision before the bad one
  if: earlier revision
  why: A second plain undo only reverses the first. To keep later releases, remove a variable with kubectl set env.
  run: kubectl rollout undo deployment/$SERVICE --to-revision $REVISION
  done: { typed: --to-revision }
- do: Verify that the budgets have stopped burning
  why: The alerts take several minutes to resolve. A burn rate of 1 spends the budget exactly.
  run: promql 'slo:bad_requests:rate1m / slo:budget:rate1m'
  done:
    typed: slo:bad_requests
    promql: max(slo:bad_requests:rate1m / slo:budget:rate1m) < 6
