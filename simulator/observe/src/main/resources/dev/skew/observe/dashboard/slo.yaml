# How well the services that users call meet two objectives over 30 days.
title: SLO
fragments:
  # The services that users call, including one that has gone down.
  entries: $withApp(last_over_time(user_requests_total[1h]))
  # The request rate in a window, whose length is also given in seconds. The series of a status
  # appears with its first response, so `rate` alone would miss a first burst of errors.
  requests(series; window; seconds): |-
    $appSum(app; max_over_time($series[$window]) / $seconds
        unless $series offset $window and on (instance) up offset $window == 1
      or rate($series[$window]))
  # Servers and ingresses name the status label differently. Series without one give no value.
  responses(codes; window; seconds): |-
    ($requests({$served(count), http_response_status_code=~"$codes"}; $window; $seconds)
      or $requests({$served(count), status=~"$codes"}; $window; $seconds))
  # The fractions of bad requests. Errors are often fast, so `slow` leaves them out.
  failed(window; seconds): |-
    ($ratio($responses(5..; $window; $seconds); $responses([1-5]..; $window; $seconds))
    and on (app) $entries)
  slow(window; seconds): |-
    (1 - ($requests({$served(bucket), http_response_status_code=~"[1-4]..", le="0.5"}; $window; $seconds)
      or $requests({$served(bucket), status=~"[1-4]..", le="0.5"}; $window; $seconds))
    / $responses([1-4]..; $window; $seconds)
    and on (app) $entries)
  # The rates at which the budgets are spent; at 1, a budget lasts exactly 30 days.
  availabilityBurn(window; seconds): $failed($window; $seconds) / 0.001
  latencyBurn(window; seconds): $slow($window; $seconds) / 0.01
  # The thresholds of the Site Reliability Workbook, chapter 5.
  fastBurnLimits: warn above 1, alert 6, page 14.4
  slowBurnLimits: warn above 1, alert 3, page 6
  budgetLimits: warn below 0.25, page 0
panels:
  - id: indicators
    title: Service Level Indicators
    target: 99.9 % without a 5xx status, and 99 % of those within 500 ms
    row: "{app}"
    unit: share
    queries:
      - title: availability (1m)
        limits: warn below 0.999, page 0.9856
        query: 1 - $failed(1m; 60)
      - title: within 500 ms (1m)
        limits: warn below 0.99, page 0.856
        query: 1 - $slow(1m; 60)

  - id: burn-rates
    title: Burn Rates
    type: windows
    target: at most 1x
    subjects: $entries
    unit: factor
    queries:
      - { title: 5m, row: "{app} availability", window: 5m, limits: $fastBurnLimits, query: $availabilityBurn(5m; 300) }
      - { title: 1h, row: "{app} availability", window: 1h, limits: $fastBurnLimits, query: $availabilityBurn(1h; 3600) }
      - { title: 6h, row: "{app} availability", window: 6h, limits: $slowBurnLimits, query: $availabilityBurn(6h; 21600) }
      - { title: 5m, row: "{app} latency", window: 5m, limits: $fastBurnLimits, query: $latencyBurn(5m; 300) }
      - { title: 1h, row: "{app} latency", window: 1h, limits: $fastBurnLimits, query: $latencyBurn(1h; 3600) }
      - { title: 6h, row: "{app} latency", window: 6h, limits: $slowBurnLimits, query: $latencyBurn(6h; 21600) }

  - id: error-budget
    title: Error Budget
    type: windows
    subjects: $entries
    unit: share
    queries:
      # Each divisor is the number of such windows in 30 days.
      - { title: spent in 5m, row: "{app} availability", window: 5m, query: $availabilityBurn(5m; 300) / 8640 }
      - { title: spent in 1h, row: "{app} availability", window: 1h, query: $availabilityBurn(1h; 3600) / 720 }
      - { title: spent in 1d, row: "{app} availability", window: 1d, query: $availabilityBurn(1d; 86400) / 30 }
      - { title: left of 30d, row: "{app} availability", window: 30d, limits: $budgetLimits, query: 1 - $availabilityBurn(30d; 2592000) }
      - { title: spent in 5m, row: "{app} latency", window: 5m, query: $latencyBurn(5m; 300) / 8640 }
      - { title: spent in 1h, row: "{app} latency", window: 1h, query: $latencyBurn(1h; 3600) / 720 }
      - { title: spent in 1d, row: "{app} latency", window: 1d, query: $latencyBurn(1d; 86400) / 30 }
      - { title: left of 30d, row: "{app} latency", window: 30d, limits: $budgetLimits, query: 1 - $latencyBurn(30d; 2592000) }

  - id: outside
    title: Seen from Outside
    type: list
    optional: true
    unit: share
    limits: $successLimits
    queries:
      # A service that is down or unreachable counts no errors, but its callers do.
      - title: succeeded (1m)
        row: clients of {destination}
        query: |-
          sum by (destination) (rate(request_outcomes_total{job="client", outcome="success"}[1m]))
          / sum by (destination) (rate(request_outcomes_total{job="client"}[1m]))
          and on (destination) label_replace($entries, "destination", "$1", "app", "(.+)")
      - title: succeeded (1m)
        row: "{instance}"
        query: $probeSuccess

  - { id: changes, title: Changes, type: changes, optional: true }
