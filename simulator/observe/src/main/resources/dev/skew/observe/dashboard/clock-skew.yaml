# The offset of each clock from the median, and its drift.
title: Clock Skew Monitor
fragments:
  # The clock's rate between consecutive scrapes.
  rates: deriv(node_time_seconds[30s])[2m:15s]
panels:
  - id: skew-heatmap
    title: Clock Skew Heatmap
    type: heatmap
    target: "offset from median: warn 100 ms, alert 200 ms, page 500 ms"
    row: "{machine}"
    unit: offset-seconds
    limits: $offsetLimits
    queries:
      - { title: -10m, query: $fromMedian(node_time_seconds offset 10m) }
      - { title: -9m, query: $fromMedian(node_time_seconds offset 9m) }
      - { title: -8m, query: $fromMedian(node_time_seconds offset 8m) }
      - { title: -7m, query: $fromMedian(node_time_seconds offset 7m) }
      - { title: -6m, query: $fromMedian(node_time_seconds offset 6m) }
      - { title: -5m, query: $fromMedian(node_time_seconds offset 5m) }
      - { title: -4m, query: $fromMedian(node_time_seconds offset 4m) }
      - { title: -3m, query: $fromMedian(node_time_seconds offset 3m) }
      - { title: -2m, query: $fromMedian(node_time_seconds offset 2m) }
      - { title: -1m, query: $fromMedian(node_time_seconds offset 1m) }
      - { title: now, query: $offset }

  - id: clock-offsets
    title: Node Clock Offsets
    row: "{machine}"
    queries:
      - title: offset
        unit: offset-seconds
        limits: $offsetLimits
        query: $offset
      - title: 24h max
        unit: seconds
        limits: $offsetLimits
        query: $dailyMax(abs($offset))
      # A step distorts one rate, which the median of three or more ignores; drift shifts them all.
      - title: drift
        unit: rate
        limits: warn beyond 50e-6, alert 500e-6
        query: quantile_over_time(0.5, $rates) - 1 and count_over_time($rates) >= 3
      - title: NTP synchronized
        limits: warn below 1
        query: node_timex_sync_status
