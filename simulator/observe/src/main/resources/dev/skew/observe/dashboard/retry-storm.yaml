# How much load retries add.
title: Retry Storm Radar
panels:
  - id: retry-rate
    title: Retry Rate Multiplier
    type: figures
    target: at most 1.25x the first attempts
    queries:
      # The requests of a layer as a multiple of its first attempts. An earlier rate is no baseline,
      # because a sustained storm becomes its own. Above 2, most requests are retries.
      - title: worst layer
        unit: factor
        limits: warn above 1.25, alert 1.5, page 2
        query: |-
          max(sum by (layer) (rate(requests_total[1m]))
            / (sum by (layer) (rate(requests_total{retry="false"}[1m])) > 0))

  - id: storm-components
    title: Storm Components
    row: "{layer}"
    queries:
      - title: retries
        unit: per-second
        query: sum by (layer) (rate(requests_total{retry="true"}[1m]))
      # Requests per layer for each user request. Clients that send a sample export nothing.
      - title: amplification
        unit: factor
        limits: warn above 1.5, alert 3, page 10
        query: |-
          sum by (layer) (rate(requests_total[1m]))
            / scalar(sum(rate(user_requests_total[1m])) > 0
              or sum(rate(requests_total{layer="client", retry="false"}[1m])))

  - id: circuit-breakers
    title: Circuit Breaker Status
    systems: service
    type: circuit-breakers
    queries:
      # A disabled breaker computes no failure rate, so that of the last minute stands in.
      - title: failure rate
        input: failure-rate
        row: "{name}"
        unit: share
        query: |-
          sum by (name) (rate(resilience4j_circuitbreaker_calls_seconds_count{kind="failed"}[1m]))
            / sum by (name) (rate(resilience4j_circuitbreaker_calls_seconds_count[1m]))
            and on (name) resilience4j_circuitbreaker_state{state="disabled"} == 1
          or max by (name) (resilience4j_circuitbreaker_failure_rate) / 100
      - title: states
        input: breaker-states
        row: "{name} {state}"
        query: max by (name, state) (resilience4j_circuitbreaker_state) == 1
