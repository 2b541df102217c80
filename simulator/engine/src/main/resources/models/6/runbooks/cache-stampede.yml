runbook: cache-stampede
symptom: reads miss or bypass a cache, and overload its origin
alerts: [CacheHitRatioDropped]
contact: Services
steps:
- do: Check whether the cache is full, and whether it gets lookups
  why: >-
    If its entries grow and users are served, wait. Do not restart it, which empties it again. If both
    figures are normal, the origin itself has become slow.
  run: promql cache_entries; promql 'rate(cache_lookups_total[1m])'; promql 'app_requests_queued > 0'
  done: { typed: cache_entries }
  choose: [cold with room to scale, cold without room, no lookups]
- do: Find out why callers do not reach the cache
  if: no lookups
  why: Without endpoints, use the runbook missing-endpoints. Otherwise look for a new variable.
  run: kubectl get endpoints $CACHE; kubectl set env deployment/$CALLER --list
  done: { typed: get endpoints }
- do: Restore the variable that names the cache
  if: no lookups
  run: kubectl set env deployment/$CALLER $VARIABLE-
  done: { typed: set env }
- do: Add replicas until the origin can serve all reads
  if: cold with room to scale
  why: Only a load that succeeds fills the cache. Scale back once the hit ratio is normal.
  run: kubectl scale deployment/$ORIGIN --replicas $REPLICAS
  done: { typed: kubectl scale }
- do: Admit only as many users as the origin can serve without the cache
  if: cold without room
  why: Lower the share if the queue of the origin does not drain.
  run: kubectl set env deployment/$ENTRY ADMIT=$SHARE
  done:
    typed: ADMIT=
    promql: max(app_requests_queued) < 10
- do: Wait until most lookups hit
  if: cold without room
  run: until promql 'cache:hits:ratio_rate2m > 0.6' | grep cache=; do sleep 15; done
  done: { typed: cache:hits }
- do: Admit all users
  if: cold without room
  why: If the queue grows again, go back and raise the share in steps.
  run: kubectl set env deployment/$ENTRY ADMIT-
  done: { typed: ADMIT- }
- do: Verify that the budgets have stopped burning
  run: promql 'slo:bad_requests:rate1m / slo:budget:rate1m'
  done:
    typed: slo:bad_requests
    promql: max(slo:bad_requests:rate1m / slo:budget:rate1m) < 6
