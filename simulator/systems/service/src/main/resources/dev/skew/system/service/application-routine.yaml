# Harmless things that applications have; `at` refers to application-plan.yaml.
# RoutineCatalog describes the format, and ServiceRoutines causes the events.

- name: quiet-hour
  on: service
  at: web
  perWeek: 7
  lasts: 15m10s
  blame: logic
  aims:
    - &errors { signal: &requests request_duration|ingress_duration|ingress_server_responses, part: count, selects: { status: 500 }, rejects: { status: 200 }, when: rises, as: share }
    - &successes { signal: *requests, part: count, selects: { status: 200 }, rejects: { status: 500 }, when: falls, as: share }
    - { metric: envoy_http_downstream_rq_xx, selects: { envoy_response_code_class: 5 }, rejects: { envoy_response_code_class: 2 }, when: rises, as: share }
  spares: &aboutTraffic
    - { signal: *requests, part: count, selects: { status: 500 }, when: falls }
    - { signal: probe_.* }

# A share of failures is then NaN, which fires nothing. A share of successes can fall to its default.
- name: idle-endpoint
  on: service
  at: web
  perWeek: 7
  lasts: 10m
  blame: logic
  aims: [*successes, { signal: *requests, part: duration, when: falls, as: share }]
  spares: *aboutTraffic

- name: first-error
  on: service
  perWeek: 7
  lasts: 30s
  blame: settings
  aims: [*errors, *successes]

- name: failed-probe
  on: prober
  at: prober
  perWeek: 7
  lasts: 15s
  blame: settings
  aims: [{ signal: probe_success|probe_status|probe_tls }]

# A percentile stays high for the length of its window, but after so short a spike no longer.
- name: latency-spike
  on: service
  at: web
  perWeek: 7
  lasts: 10s
  blame: settings
  aims:
    - { signal: request_duration|ingress_duration, part: duration, selects: { status: 200 } }
    - { metric: envoy_http_downstream_rq_time_(bucket|sum) }
