# Message latency and loss.
title: Message Flow Reality Check
panels:
  - id: latency-percentiles
    title: Latency Percentiles
    row: "{service} -> {destination}"
    queries:
      - title: p50
        unit: seconds
        query: >-
          histogram_quantile(0.5, sum by (le, service, destination)
          (rate(http_request_duration_seconds_bucket[5m])))
      - title: p99
        unit: seconds
        query: >-
          histogram_quantile(0.99, sum by (le, service, destination)
          (rate(http_request_duration_seconds_bucket[5m])))
      - title: p99.9
        unit: seconds
        query: >-
          histogram_quantile(0.999, sum by (le, service, destination)
          (rate(http_request_duration_seconds_bucket[5m])))
      # The fraction of requests without a response.
      - title: lost
        unit: share
        limits: warn above 0.001, page 0.01
        query: |-
          clamp_min(1 - sum by (service, destination) (rate(messages_received_total[5m]))
            / sum by (service, destination) (rate(messages_sent_total[5m])), 0)
      # Fast errors lower the percentiles, so they are shown together.
      - title: unsuccessful
        unit: share
        limits: warn above 0.05, page 0.3
        query: |-
          sum by (service, destination) (rate(request_outcomes_total{outcome=~"timeout|failure"}[5m]))
            / sum by (service, destination) (rate(request_outcomes_total[5m]))

  - id: latency-distribution
    title: Message Latency Distribution
    type: latency-distribution
    unit: share
    queries:
      - title: buckets
        input: buckets
        row: "{le}"
        query: >-
          sum by (le) (increase(http_request_duration_seconds_bucket[1h]))
          / scalar(sum(increase(messages_sent_total[1h])))
      # Responses after the client's timeout, which are in no bucket.
      - title: late
        input: late
        query: |-
          sum(clamp_min(increase(messages_received_total[1h])
            - increase(http_request_duration_seconds_count[1h]), 0))
          / sum(increase(messages_sent_total[1h]))
      - title: never
        input: never
        limits: warn above 0.001, page 0.01
        query: clamp_min(1 - sum(increase(messages_received_total[1h])) / sum(increase(messages_sent_total[1h])), 0)
