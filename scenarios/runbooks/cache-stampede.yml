runbook: cache-stampede
symptom: a cache is cold, and its misses overload the origin
alerts: [CacheHitRatioDropped]
contact: Services
steps:
- do: Check whether the cache fills
  why: If its entries grow and users are served, wait. Do not restart it, which empties it again.
  run: promql 'deriv(cache_entries[1m])'; promql app_requests_queued
  done: { typed: cache_entries }
- do: Admit only as many users as the origin can serve without the cache
  why: Only a load that succeeds fills the cache. Lower the share if the queue of the origin does not drain.
  run: chaos service admit --share $SHARE
  done:
    did: chaos service admit
    promql: max(app_requests_queued) < 10
- do: Wait until the hit ratio is near its normal value
  run: promql cache:hits:ratio_rate2m
  done:
    typed: cache:hits
    promql: min(cache:hits:ratio_rate2m / max_over_time(cache:hits:ratio_rate2m[1h])) > 0.8
- do: Admit all users
  why: If the queue grows again, go back and raise the share in steps.
  run: chaos service admit --share 100%
  done:
    did: chaos service admit --share 100%
    promql: max(slo:bad_requests:rate1m / slo:budget:rate1m) < 6
