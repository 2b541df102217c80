runbook: shop-triage
symptom: a page says that users of an application on Kubernetes are affected, but not why
alerts: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
contact: Services
steps:
- do: Find the last call of the chain that fails or is slow
  why: >-
    Callers inherit errors and latency, so go down from the ingress. The cause is in the caller or
    in the callee of that call. If the ingress gets no requests, go to the first branch.
    traces --errors and traces --min-duration 250ms show the same for single requests.
    curl -i https://HOST/PATH shows what a user gets; kubectl get ingress names the host.
  run: dashboard services
  done: { typed: dashboard services }
- do: Check the pods and endpoints
  why: Look for restarts, for fewer ready pods than desired, and for a service without endpoints.
  run: kubectl get deployments,pods,endpoints; kubectl get events --field-selector type=Warning
  done: { typed: kubectl get }
- do: Read the log and the revisions of the last service that fails
  why: Teams deploy all day. A revision is a suspect only if it explains the error in the log.
  run: kubectl logs deployment/$SERVICE | grep -v HTTP/ | tail -10; kubectl rollout history deployment/$SERVICE
  done: { typed: kubectl logs }
  choose:
    [no requests, pods fail, pods missing, no endpoints, new revision, credentials rejected,
     tokens rejected, pool exhausted, cache misses, queue full, writes fail, provider fails]
- do: Check the name, the connection and the certificate
  if: no requests
  run: runbook ingress-certificate
  done: { typed: runbook ingress-certificate }
- do: Find out why pods restart, are not ready or are throttled
  if: pods fail
  run: runbook broken-rollout
  done: { typed: runbook broken-rollout }
- do: Find out why pods are not created
  if: pods missing
  run: runbook pod-quota
  done: { typed: runbook pod-quota }
- do: Compare the service with its workload
  if: no endpoints
  run: runbook missing-endpoints
  done: { typed: runbook missing-endpoints }
- do: Withdraw the release or setting
  if: new revision
  run: runbook bad-change
  done: { typed: runbook bad-change }
- do: Check the secret that the caller sends to a database or a provider
  if: credentials rejected
  run: runbook stale-secret
  done: { typed: runbook stale-secret }
- do: Find out why one service answers another with 401
  if: tokens rejected
  run: runbook rejected-tokens
  done: { typed: runbook rejected-tokens }
- do: Find out what holds the connections
  if: pool exhausted
  run: runbook pool-exhaustion
  done: { typed: runbook pool-exhaustion }
- do: Protect the origin of the cache
  if: cache misses
  run: runbook cache-stampede
  done: { typed: runbook cache-stampede }
- do: Find out why messages are not consumed
  if: queue full
  run: runbook poison-message
  done: { typed: runbook poison-message }
- do: Check the primary of the database
  if: writes fail
  run: runbook failed-writes
  done: { typed: runbook failed-writes }
- do: Check the provider and its name
  if: provider fails
  run: runbook dependency-outage
  done: { typed: runbook dependency-outage }
