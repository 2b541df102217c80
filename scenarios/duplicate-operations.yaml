name: duplicate-operations
teaches: "retries duplicate writes: idempotency keys stop the duplicates, circuit breakers cut the load, longer timeouts fix the cause"
description: >
  Retries after timeouts cause duplicate writes. Half of the database's responses arrive after the
  caller has retried, and each abandoned attempt still takes effect. Operators follow the runbook:
  idempotency keys stop the duplicates, circuit breakers reduce the load, and doubled timeouts
  remove the cause. The database stays slow throughout the response.
duration: 90s

topology:
  nodes:
    - { role: service, service: api-gw, count: 2 }
    - { role: service, service: svc-order, count: 2 }
    - { role: service, service: database, count: 2 }
    - { role: client, count: 2 }

# Enough CPUs for all retries.
hosts: { default: { cores: 16 } }

services:
  default: { concurrency: 500, queue: 500, work: 2ms }
  defaultEdge: { timeout: 3s, retry: { attempts: 3, base: 25ms, cap: 250ms } }
  graph:
    - { name: api-gw }
    - { name: svc-order }
    - name: database
      work: { mean: 60ms, jitter: 15ms, distribution: normal }
      stateful: true
  edges:
    - { from: api-gw, to: svc-order }
    - from: svc-order
      to: database
      timeout: 150ms
      breaker: { failures: 30%, minimumCalls: 50, window: 50, open: 1s }

workloads:
  - name: orders
    target: services
    open: { rate: 40/s, sessions: 50 }
    mix: { write: 1 }
    requests: { timeout: 10s }

timeline:
  - at: 20s
    for: 60s
    fault: chaos service slow --service database --factor 2.5 --waiting
  - id: keys
    at: 40s
    fault: chaos service idempotency --service database
  - id: breakers
    at: 47s
    fault: chaos service breaker --state auto --edge svc-order:database
  - id: timeouts
    at: 57s
    fault: chaos service patience --factor 2 --edge svc-order:database

expect:
  - { measure: duplicate-effects, comparator: equal, value: 0, end: 20s }
  - measure: attempt-success
    comparator: at-most
    value: 90%
    start: 20s
    end: 40s
    comment: many attempts time out
  - { measure: duplicate-effects, comparator: at-least, value: 100, start: 20s, end: 40s }
  - measure: duplicate-effects
    comparator: equal
    value: 0
    start: 42s
    comment: requests in flight before idempotency keys were enabled have finished
  - measure: breaker-open-time
    comparator: at-least
    value: 1s
    start: 47s
    end: 57s
  - measure: retry-amplification
    comparator: at-most
    value: 1.2
    start: 47s
    end: 57s
    comment: open breakers reduce the load from two attempts per request
  - measure: attempt-success
    comparator: at-least
    value: 98%
    start: 62s
    end: 80s
    comment: the slow database now responds within the timeout
  - { measure: request-success, comparator: at-least, value: 98%, start: 62s }
