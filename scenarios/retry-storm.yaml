name: retry-storm
teaches: "retries at three layers turn a 15 s database slowdown into a lasting outage"
description: >
  A 15-second database slowdown triggers a self-sustaining retry storm. Users and two service layers
  each make three attempts. After the slowdown, the database receives up to 27 times its normal
  load, almost all of it from callers that have already timed out. This is a metastable failure
  (Bronson et al., HotOS 2021): the overload outlasts its trigger.
duration: 125s

topology:
  nodes:
    - { role: service, service: api-gw, count: 2 }
    - { role: service, service: svc-order, count: 2 }
    - { role: service, service: database }
    - { role: client, count: 2 }

# Each worker of the database has a CPU.
hosts: { byNode: { database-0: { cores: 8 } } }

services:
  default: { concurrency: 1000, queue: 1000, work: 2ms }
  defaultEdge:
    retry: { attempts: 2, base: 25ms, cap: 250ms }
    breaker: { window: 20, minimumCalls: 10, failures: 50%, open: 5s, trials: 5 }
  graph:
    - { name: api-gw }
    - { name: svc-order }
    # Five workers at 25 ms each serve 200 requests per second; the offered load is 40.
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
    # Users time out after 11 seconds and retry twice.
    requests: { timeout: 11s, retries: 2, backoff: 500ms, critical: 20% }

timeline:
  # The alerts are first evaluated on the healthy system.
  - at: 35s
    for: 15s
    fault: chaos service slow --service database --factor 8

expect:
  - measure: request-success
    comparator: at-least
    value: 99%
    end: 35s
    comment: the database runs at 20% of capacity
  - { measure: retry-amplification, comparator: at-most, value: 1.01, end: 35s }
  - measure: request-success
    comparator: at-most
    value: 5%
    start: 95s
    comment: no recovery 45 seconds after the trigger cleared
  - measure: retry-amplification
    comparator: at-least
    value: 9
    start: 95s
    comment: three attempts at each of two layers, plus user retries
  - { measure: wasted-work, comparator: at-least, value: 90%, start: 95s }
  - { measure: goodput, comparator: at-most, value: 2/s, start: 95s }
  - { measure: storm-time, comparator: more-than, value: 60s }
  - { alert: RetryStorm, start: 35s, comment: the alert detects the storm }
  - { measure: duplicate-effects, comparator: at-least, value: 100, comment: without idempotency keys }
