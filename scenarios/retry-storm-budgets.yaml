name: retry-storm-budgets
teaches: "giving callers a retry budget ends a retry storm"
description: >
  Retry budgets end a retry storm. Every caller gets a budget twenty seconds after the trigger of
  retry-storm clears. No other action is needed.
duration: 110s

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
  - at: 20s
    for: 15s
    fault: chaos service slow --service database --factor 8
  - at: 55s
    fault: chaos service budget --share 20%

expect:
  - measure: request-success
    comparator: at-least
    value: 99%
    end: 20s
    comment: the database runs at 20% of capacity
  - { measure: retry-amplification, comparator: at-most, value: 1.01, end: 20s }
  - measure: request-success
    comparator: at-most
    value: 5%
    start: 45s
    end: 55s
    comment: the storm continues after the trigger clears
  - { measure: retry-amplification, comparator: at-most, value: 5, start: 57s, end: 67s }
  - measure: request-success
    comparator: at-least
    value: 99%
    start: 90s
    comment: the storm has ended and does not recur
  - { measure: retry-amplification, comparator: at-most, value: 1.1, start: 90s }
  - { measure: storm-time, comparator: at-most, value: 55s }
