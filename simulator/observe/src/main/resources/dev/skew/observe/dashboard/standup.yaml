# The daily review of clock skew, retries and write conflicts.
# Stored runs keep these figures by query text, so a changed query needs `formerly`.
title: Daily Standup Dashboard
fragments:
  retries: sum(increase(requests_total{retry="true"}[24h]))
panels:
  - id: clock-skew
    title: What's our maximum clock skew?
    type: figures
    target: below 100 ms
    unit: seconds
    queries:
      - title: current
        limits: $offsetLimits
        query: $maxOffset
      - title: 24h max
        limits: $offsetLimits
        query: $dailyMax($maxOffset)
      - title: increase over 1h min
        limits: warn above 0.05, page 0.5
        query: $maxOffset - min_over_time(($maxOffset)[1h:1m])

  - id: retry-loops
    title: How many timeout-retry loops yesterday?
    type: figures
    target: no retry storms
    queries:
      - title: retries (24h)
        query: $retries
      - title: successful
        unit: share
        limits: warn below 0.9
        query: sum(increase(envoy_cluster_upstream_rq_retry_success[24h])) / sum(increase(envoy_cluster_upstream_rq_retry[24h]))
      # The minutes with a storm that follow one without, including a storm that the data starts in.
      - title: storms
        limits: warn above 0, page 2
        query: |-
          count_over_time(($retryMultiplier([1m]) > $stormMultiplier
            unless $retryMultiplier([1m] offset 1m) > $stormMultiplier)[24h:1m])
            or 0 * $retries
        formerly: |-
          resets(((sum(rate(requests_total{retry="true"}[1m])) / sum(rate(requests_total[1m])))
            / (sum(rate(requests_total{retry="true"}[1h])) / sum(rate(requests_total[1h]))) <= bool 5)[24h:1m])

  - id: concurrent-writes
    title: Any concurrent writes to same entity?
    type: figures
    target: no manual merges
    queries:
      - title: conflicts (24h)
        query: $conflicts
      - title: manual merges needed
        limits: warn above 0, page 10
        query: $manualMerges
