# The events of application-routine.yaml on plan.yaml.
# RoutineCatalog describes the format, and ServiceRoutines causes the events.

- name: quiet-hour
  on: service
  at: api-gw
  perWeek: 7
  lasts: 15m10s
  blame: logic
  aims:
    - { signal: request_duration, part: count, selects: { status: 500 }, rejects: { status: 200 }, when: rises, as: share }
    - &successes { signal: request_duration, part: count, selects: { status: 200 }, rejects: { status: 500 }, when: falls, as: share }
    - { metric: envoy_http_downstream_rq_xx, selects: { envoy_response_code_class: 5 }, rejects: { envoy_response_code_class: 2 }, when: rises, as: share }
  spares: &aboutTraffic [{ signal: request_duration, part: count, selects: { status: 500 }, when: falls }]

- name: idle-endpoint
  on: service
  at: api-gw
  perWeek: 7
  lasts: 10m
  blame: logic
  aims: [*successes, { signal: request_duration, part: duration, when: falls, as: share }]
  spares: *aboutTraffic

- name: latency-spike
  on: service
  at: database
  perWeek: 7
  lasts: 10s
  blame: settings
  aims:
    - { signal: request_duration, part: duration, selects: { status: 200 } }
    - { metric: envoy_http_downstream_rq_time_(bucket|sum) }
