name: cascade-timeout
teaches: "inverted timeouts cascade when the database slows down; fixing them restores service while it is still slow"
description: >
  Inverted timeouts turn a slow database into a cascading failure. Database latency rises from 50 ms
  to 1.2 s. That is within svc-order's 2 s timeout, but the gateway waits only 1 s for svc-order.
  Every order times out and is retried, which saturates the gateway until unrelated requests fail
  too. Operators shed non-critical load, set each timeout to 1.5 times the sum of its downstream
  timeouts, and serve stale reads from caches. The database stays slow.
duration: 2m

topology:
  nodes:
    - { role: service, service: api-gw, count: 2 }
    - { role: service, service: svc-auth }
    - { role: service, service: svc-user }
    - { role: service, service: svc-order }
    - { role: service, service: database }
    - { role: client, count: 2 }

# Enough CPUs for all retries.
hosts: { default: { cores: 64 } }

services:
  default: { concurrency: 500, queue: 500, work: 2ms }
  defaultEdge: { timeout: 2s, retry: { attempts: 2, base: 25ms, cap: 250ms } }
  graph:
    - { name: api-gw, concurrency: 50, queue: 200 }
    - { name: svc-auth }
    - { name: svc-user }
    - { name: svc-order }
    - name: database
      work: { mean: 50ms, jitter: 1ms, distribution: normal }
      stateful: true
  edges:
    - { from: api-gw, to: svc-auth, timeout: 3s }
    - { from: api-gw, to: svc-user, share: 50% }
    - { from: api-gw, to: svc-order, share: 50%, timeout: 1s }
    - { from: svc-user, to: database }
    - { from: svc-order, to: database }

workloads:
  - name: shop
    target: services
    open: { rate: 60/s, sessions: 200 }
    keys: { count: 50 }
    mix: { read: 80, write: 20 }
    requests: { timeout: 5s, retries: 0, critical: 30% }

timeline:
  - at: 20s
    fault: chaos service slow --service database --factor 24 --waiting
    comment: the slowdown is never cleared
  - id: shed
    at: 60s
    for: 25s
    fault: chaos service shed --service api-gw --by non-critical
  - id: budget
    at: 75s
    fault: chaos service timeout-budget
    comment: sets api-gw:svc-order to 1.5 times the downstream timeout of 2 s
  - id: cache
    at: 80s
    fault: chaos service cache --mode stale

expect:
  - { measure: request-success, comparator: at-least, value: 99%, end: 20s }
  - measure: request-success
    comparator: at-most
    value: 40%
    start: 40s
    end: 60s
    comment: requests that do not call svc-order fail too
  - event: service-attempt-ended
    where: { edge: "api-gw:svc-order", outcome: ok }
    comparator: equal
    value: 0
    start: 30s
    end: 60s
    comment: this edge's timeout is too short for any call to succeed
  - event: service-attempt-ended
    where: { edge: "svc-order:database", outcome: timeout }
    comparator: equal
    value: 0
    comment: the database always responds within its timeout
  - { measure: wasted-work, comparator: at-least, value: 50%, start: 40s, end: 60s }
  - measure: critical-success
    comparator: at-least
    value: 10%
    start: 70s
    end: 75s
    comment: shedding lets critical requests that do not call svc-order succeed
  - { measure: critical-success, comparator: at-least, value: 95%, start: 80s, end: 85s }
  - measure: request-success
    comparator: at-least
    value: 99%
    start: 95s
    comment: the corrected timeouts tolerate the slow database
  - { measure: retry-amplification, comparator: at-most, value: 1.1, start: 95s }
  - measure: request-p50
    comparator: at-most
    value: 500ms
    start: 100s
    comment: most requests do not wait for the database
