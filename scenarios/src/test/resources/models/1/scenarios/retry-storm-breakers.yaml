name: retry-storm-breakers
teaches: "a retry storm; circuit breakers are let decide: the storm ends"
description: >
  The retry storm of retry-storm.yaml. Circuit breakers are let decide twenty seconds after the
  trigger is gone; nothing else is done, and the storm ends.
duration: 110s

topology:
  nodes:
    - { role: service, service: api-gw, count: 2 }
    - { role: service, service: svc-order, count: 2 }
    - { role: service, service: database }
    - { role: client, count: 2 }

services:
  default: { concurrency: 1000, queue: 1000, work: 2ms }
  defaultEdge:
    retry: { attempts: 2, base: 25ms, cap: 250ms }
    breaker: { window: 20, minimumCalls: 10, failures: 50%, open: 5s, trials: 5 }
  graph:
    - { name: api-gw }
    - { name: svc-order }
    # Five places of 25 ms are 200 requests a second; 40 are asked for.
    - name: database
      concurrency: 5
      queue: 500
      work: { mean: 25ms, jitter: 5ms, distribution: normal }
      stateful: true
  edges:
    - { from: api-gw, to: svc-order, timeout: 3500ms }
    - { from: svc-order, to: database, timeout: 1s }

workloads:
  - name: shop
    target: services
    open: { rate: 40/s, sessions: 200 }
    mix: { read: 50, write: 50 }
    # A user waits eleven seconds, and tries twice more.
    requests: { timeout: 11s, retries: 2, backoff: 500ms, critical: 20% }

timeline:
  - at: 20s
    for: 15s
    fault: chaos service slow --service database --factor 8
  - at: 55s
    fault: chaos service breaker --state auto

expect:
  - measure: request-success
    comparator: at-least
    value: 99%
    end: 20s
    comment: the database has five times the capacity that is asked of it
  - { measure: retry-amplification, comparator: at-most, value: 1.01, end: 20s }
  - measure: request-success
    comparator: at-most
    value: 5%
    start: 45s
    end: 55s
    comment: the trigger is gone and the storm stays
  - { measure: breaker-open-time, comparator: more-than, value: 1s }
  - measure: request-success
    comparator: at-least
    value: 99%
    start: 90s
    comment: it has ended and stays so
  - { measure: retry-amplification, comparator: at-most, value: 1.1, start: 90s }
  - { measure: storm-time, comparator: at-most, value: 55s }
