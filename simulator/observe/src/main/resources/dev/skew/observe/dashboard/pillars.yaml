# A summary of clocks, messages, ordering and timeouts.
title: Four Pillars of Time Visibility
panels:
  - id: clocks
    title: Clock Health
    type: figures
    target: within 100 ms
    queries:
      - title: max clock offset
        unit: seconds
        limits: $offsetLimits
        query: $maxOffset
      - title: unsynchronized clocks
        limits: $mustBeZero
        query: count(node_timex_sync_status == 0) or vector(0)

  - id: messages
    title: Message Reality
    type: figures
    target: loss below 0.1 %
    queries:
      - title: p99 latency
        unit: seconds
        query: histogram_quantile(0.99, sum by (le) (rate(http_request_duration_seconds_bucket[5m])))
      - title: message loss
        unit: share
        limits: $lossLimits
        query: $lost(sum)

  - id: ordering
    title: Ordering Verification
    type: figures
    target: at most one leader
    queries:
      - title: leaders
        limits: warn above 1, page 1
        query: sum(etcd_server_is_leader)
      - title: HLC ahead of wall clock
        unit: seconds
        limits: $hlcLimits
        query: max(hlc_ahead_seconds)

  - id: timeouts
    title: Timeout Effectiveness
    type: timeout-summary
    target: at least 95 % succeed
    queries:
      # These limits apply only to models 1 and 2, which export no outcomes.
      - title: within timeout
        input: within-timeout
        unit: share
        limits: warn below 0.7, page 0.5
        query: $withinTimeout(sum)
      - title: retry rate multiplier
        unit: factor
        limits: $multiplierLimits
        query: $retryMultiplier([1m])
      - title: lowest success (1m)
        input: success-rate
        unit: share
        limits: $successLimits
        query: min($outcomeShare(success; 1m))
