# The events of application-routine.yaml on plan.yaml. FaultCatalog describes the format.
- name: quiet-hour
  systems: built-in
  on: service
  at: api-gw
  description: two requests fail while there are only a few in 5m
  command: >-
    chaos node cordon --nodes api-gw-1 --duration 15m
    && chaos service fail-once --service ${service} && sleep 10
    && chaos workload --factor 0.01 --duration 15m && sleep 320
    && chaos service fail-once --service ${service} && sleep 150
    && chaos service fail-once --service ${service}
  perWeek: 7
  lasts: 15m10s
  logic: true
  aims:
    - { signal: request_duration, part: count, selects: { status: 500 }, rejects: { status: 200 }, when: rises, as: share }
    - &successes { signal: request_duration, part: count, selects: { status: 200 }, rejects: { status: 500 }, when: falls, as: share }
    - { metric: envoy_http_downstream_rq_xx, selects: { envoy_response_code_class: 5 }, rejects: { envoy_response_code_class: 2 }, when: rises, as: share }
  spares: &aboutTraffic [{ signal: request_duration, part: count, selects: { status: 500 }, when: falls }]
- name: idle-endpoint
  systems: built-in
  on: service
  at: api-gw
  description: an endpoint gets no request for 10m
  command: chaos workload --factor 0 --duration ${duration}
  perWeek: 7
  lasts: 10m
  logic: true
  aims: [*successes, { signal: request_duration, part: duration, when: falls, as: share }]
  spares: *aboutTraffic
- name: latency-spike
  systems: built-in
  on: service
  at: database
  description: requests take 2s for 10s # within the timeout of its callers
  command: chaos service slow --service ${service} --factor ${2000/work} --duration ${duration}
  perWeek: 7
  lasts: 10s
  aims:
    - { signal: request_duration, part: duration, selects: { status: 200 } }
    - { metric: envoy_http_downstream_rq_time_(bucket|sum) }
