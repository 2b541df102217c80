# Message latency and loss.
title: Message Flow Reality Check
fragments:
  latency(rank): histogram_quantile($rank, sum by (le, service, destination) (rate(http_request_duration_seconds_bucket[5m])))
  sent: sum(increase(messages_sent_total[1h]))
panels:
  - id: latency-percentiles
    title: Latency Percentiles
    row: "{service} -> {destination}"
    queries:
      - title: p50
        unit: seconds
        query: $latency(0.5)
      - title: p99
        unit: seconds
        query: $latency(0.99)
      - title: p99.9
        unit: seconds
        query: $latency(0.999)
      - title: lost
        unit: share
        limits: $lossLimits
        query: $lost($sumByPath)
      # Fast errors lower the percentiles, so they are shown together.
      - title: unsuccessful
        unit: share
        limits: warn above 0.05, page 0.3
        query: $outcomeShare(timeout|failure; 5m)

  - id: latency-distribution
    title: Message Latency Distribution
    type: latency-distribution
    unit: share
    queries:
      - title: buckets
        input: buckets
        row: "{le}"
        query: sum by (le) (increase(http_request_duration_seconds_bucket[1h])) / scalar($sent)
      # Responses after the client's timeout, which are in no bucket.
      - title: late
        input: late
        query: |-
          sum(clamp_min(increase(messages_received_total[1h])
            - increase(http_request_duration_seconds_count[1h]), 0))
          / $sent
      - title: never
        input: never
        limits: $lossLimits
        query: clamp_min(1 - sum(increase(messages_received_total[1h])) / $sent, 0)
