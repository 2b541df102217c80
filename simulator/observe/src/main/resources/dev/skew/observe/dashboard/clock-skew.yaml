# The offset of each clock from the median, and its drift. Each clock is compared with the scrape
# time, because the offset that the kernel reports is capped at half a second.
title: Clock Skew Monitor
panels:
  - id: skew-heatmap
    title: Clock Skew Heatmap
    type: heatmap
    target: "offset from median: warn 100 ms, alert 200 ms, page 500 ms"
    row: "{machine}"
    unit: offset-seconds
    limits: warn beyond 0.1, alert 0.2, page 0.5
    queries:
      - title: -10m
        query: >-
          (node_time_seconds offset 10m - timestamp(node_time_seconds offset 10m))
          - scalar(quantile(0.5, (node_time_seconds offset 10m - timestamp(node_time_seconds offset 10m))))
      - title: -9m
        query: >-
          (node_time_seconds offset 9m - timestamp(node_time_seconds offset 9m))
          - scalar(quantile(0.5, (node_time_seconds offset 9m - timestamp(node_time_seconds offset 9m))))
      - title: -8m
        query: >-
          (node_time_seconds offset 8m - timestamp(node_time_seconds offset 8m))
          - scalar(quantile(0.5, (node_time_seconds offset 8m - timestamp(node_time_seconds offset 8m))))
      - title: -7m
        query: >-
          (node_time_seconds offset 7m - timestamp(node_time_seconds offset 7m))
          - scalar(quantile(0.5, (node_time_seconds offset 7m - timestamp(node_time_seconds offset 7m))))
      - title: -6m
        query: >-
          (node_time_seconds offset 6m - timestamp(node_time_seconds offset 6m))
          - scalar(quantile(0.5, (node_time_seconds offset 6m - timestamp(node_time_seconds offset 6m))))
      - title: -5m
        query: >-
          (node_time_seconds offset 5m - timestamp(node_time_seconds offset 5m))
          - scalar(quantile(0.5, (node_time_seconds offset 5m - timestamp(node_time_seconds offset 5m))))
      - title: -4m
        query: >-
          (node_time_seconds offset 4m - timestamp(node_time_seconds offset 4m))
          - scalar(quantile(0.5, (node_time_seconds offset 4m - timestamp(node_time_seconds offset 4m))))
      - title: -3m
        query: >-
          (node_time_seconds offset 3m - timestamp(node_time_seconds offset 3m))
          - scalar(quantile(0.5, (node_time_seconds offset 3m - timestamp(node_time_seconds offset 3m))))
      - title: -2m
        query: >-
          (node_time_seconds offset 2m - timestamp(node_time_seconds offset 2m))
          - scalar(quantile(0.5, (node_time_seconds offset 2m - timestamp(node_time_seconds offset 2m))))
      - title: -1m
        query: >-
          (node_time_seconds offset 1m - timestamp(node_time_seconds offset 1m))
          - scalar(quantile(0.5, (node_time_seconds offset 1m - timestamp(node_time_seconds offset 1m))))
      - title: now
        query: >-
          (node_time_seconds - timestamp(node_time_seconds))
          - scalar(quantile(0.5, (node_time_seconds - timestamp(node_time_seconds))))

  - id: clock-offsets
    title: Node Clock Offsets
    row: "{machine}"
    queries:
      - title: offset
        unit: offset-seconds
        limits: warn beyond 0.1, alert 0.2, page 0.5
        query: >-
          (node_time_seconds - timestamp(node_time_seconds))
          - scalar(quantile(0.5, (node_time_seconds - timestamp(node_time_seconds))))
      # The comparison adds the current value, which the steps of a subquery omit.
      - title: 24h max
        unit: seconds
        limits: warn beyond 0.1, alert 0.2, page 0.5
        query: >-
          max_over_time((abs((node_time_seconds - timestamp(node_time_seconds))
          - scalar(quantile(0.5, (node_time_seconds - timestamp(node_time_seconds))))))[24h:15s])
          > abs((node_time_seconds - timestamp(node_time_seconds))
          - scalar(quantile(0.5, (node_time_seconds - timestamp(node_time_seconds)))))
          or abs((node_time_seconds - timestamp(node_time_seconds))
          - scalar(quantile(0.5, (node_time_seconds - timestamp(node_time_seconds)))))
      # A step distorts one rate, which the median of three or more ignores; drift shifts them all.
      # The subquery gives the clock's rate between consecutive scrapes.
      - title: drift
        unit: rate
        limits: warn beyond 50e-6, alert 500e-6
        query: >-
          quantile_over_time(0.5, deriv(node_time_seconds[30s])[2m:15s]) - 1
          and count_over_time(deriv(node_time_seconds[30s])[2m:15s]) >= 3
      - title: NTP synchronized
        limits: warn below 1
        query: node_timex_sync_status
