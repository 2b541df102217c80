# Harmless things that applications have; `at` refers to application-plan.yaml. FaultCatalog describes the format.

# The first error creates its series, and so is in no rate. The other two come once a window of 5m has only the low
# traffic. Longer windows keep their normal traffic, and no share over 5m stays high for 10m.
- name: quiet-hour
  on: service
  at: web
  needs: requests
  description: two requests fail while there are only a few in 5m
  command: >-
    ${before} chaos service fail-once --service ${service} && sleep 10
    && chaos workload --factor ${factor} --duration 15m && sleep 320
    && chaos service fail-once --service ${service} && sleep 150
    && chaos service fail-once --service ${service}
  variants:
    # One instance of each tier is left, so that the errors share a series. Probes would outnumber the users.
    - systems: built-in
      factor: 0.005
      before: >-
        chaos node cordon --nodes gateway-1,web-1 --duration 15m
        && chaos node pause --nodes prober-0 --duration 15m &&
    - { systems: own, factor: "${quiet}", before: "" }
  perWeek: 7
  lasts: 15m10s
  logic: true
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
  description: an endpoint gets no request for 10m
  command: ${before} chaos workload --factor 0 --duration ${duration}
  variants:
    - { systems: built-in, before: "chaos node pause --nodes prober-0 --duration 10m &&" }
    - { systems: own, needs: requests quiet, before: "" }
  perWeek: 7
  lasts: 10m
  logic: true
  aims: [*successes, { signal: *requests, part: duration, when: falls, as: share }]
  spares: *aboutTraffic
# In the built-in system, quiet-hour begins with this.
- name: first-error
  systems: own
  on: service
  needs: requests
  description: a single request fails, the first since the instance started
  command: chaos service fail-once --service ${service}
  perWeek: 7
  lasts: 30s
  aims: [*errors, *successes]
- name: failed-probe
  on: prober
  at: prober
  description: a single probe fails
  command: chaos service fail-once --service ${service}
  perWeek: 7
  lasts: 15s
  aims: [{ signal: probe_success|probe_status|probe_tls }]
# A percentile stays high for the length of its window, but after so short a spike no longer.
- name: latency-spike
  on: service
  at: web
  needs: requests
  description: requests take ${time} for 10s
  command: chaos service slow --service ${service} --factor ${factor} --duration ${duration}
  variants:
    - { systems: built-in, time: 3s, factor: "${3000/work}" }
    - { systems: own, time: 600ms, factor: "${600/work}" } # within the usual timeouts of its callers
  perWeek: 7
  lasts: 10s
  aims:
    - { signal: request_duration|ingress_duration, part: duration, selects: { status: 200 } }
    - { metric: envoy_http_downstream_rq_time_(bucket|sum) }
