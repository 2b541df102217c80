# Whether call timeouts are too short or too long.
title: Timeout Effectiveness Grid
panels:
  - id: timeout-outcomes
    title: Timeout Outcome Matrix
    type: timeout-outcomes
    row: "{service} -> {destination}"
    queries:
      - title: sent (1h)
        query: sum by (service, destination) (increase(messages_sent_total[1h]))
      # It has no limits, because a fast error is also within the timeout.
      # Responses are capped by the attempts that did not time out, because late ones are received too.
      - title: within timeout
        unit: share
        query: |-
          clamp((sum by (service, destination) (increase(messages_sent_total[1h]) - increase(request_timeouts_total[1h]))
            < sum by (service, destination) (increase(messages_received_total[1h]))
            or sum by (service, destination) (increase(messages_received_total[1h])))
          / sum by (service, destination) (increase(messages_sent_total[1h])), 0, 1)
      - title: succeeded (1m)
        input: success-rate
        unit: share
        limits: warn below 0.95, page 0.7
        query: |-
          sum by (service, destination) (rate(request_outcomes_total{outcome=~"success"}[1m]))
            / sum by (service, destination) (rate(request_outcomes_total[1m]))
      # Models 1 and 2 export no outcomes, but count timeouts.
      - title: timed out (1m)
        unit: share
        limits: warn above 0.3, page 0.5
        query: |-
          sum by (service, destination) (rate(request_outcomes_total{outcome=~"timeout"}[1m]))
            / sum by (service, destination) (rate(request_outcomes_total[1m]))
          or clamp_max(sum by (service, destination) (rate(request_timeouts_total[1m]))
            / sum by (service, destination) (rate(messages_sent_total[1m])), 1)
      - title: failed (1m)
        unit: share
        query: |-
          sum by (service, destination) (rate(request_outcomes_total{outcome=~"failure"}[1m]))
            / sum by (service, destination) (rate(request_outcomes_total[1m]))

  - id: timeout-ladder
    title: Timeout Ladder
    type: timeout-ladder
    row: "{service} -> {destination}"
    unit: seconds
    queries:
      - title: configured
        input: configured-timeout
        query: max by (service, destination) (request_timeout_seconds)
      # Twice the p99 latency, plus the callee's own downstream timeout, plus 100 ms. A queue answers
      # before it delivers, and the timeout of an ingress is only a last resort.
      - title: recommended
        input: recommended-timeout
        query: |-
          2 * histogram_quantile(0.99, sum by (le, service, destination)
                (rate(http_request_duration_seconds_bucket[1h])))
            + on (destination) group_left ()
              (max by (destination) (label_replace(max by (service) (request_timeout_seconds
                unless on (instance) (queue_messages or ingress_server_up)),
                "destination", "$1", "service", "(.+)"))
              or 0 * max by (destination) (request_timeout_seconds))
            + 0.1
