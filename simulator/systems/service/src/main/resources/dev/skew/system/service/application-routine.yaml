# Harmless things that applications have; `at` refers to application-plan.yaml. FaultCatalog describes the format.
- name: latency-spike
  on: service
  at: web
  description: requests are slow for 20s
  command: chaos network delay --latency 1s --nodes ${nodes} --duration ${duration}
  perWeek: 7
  lasts: 20s
  aims: [{ signal: request_duration|ingress_duration, part: duration }]
