name: retry-storm
teaches: "the database is slow for 15 s and three layers retry: it stays broken when the database is well again"
description: >
  The database is slow for fifteen seconds, and that is all. Requests time out, each of two layers
  tries three times and so does the user, and the database works for callers who have given up. When
  it is fast again it is asked for 27 times the load, and nearly all that it does is for nobody: a
  metastable failure (Bronson et al., HotOS 2021), in which the trigger is gone and the storm stays.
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
    start: 80s
    comment: the trigger has been gone for 45 seconds, and nothing is better
  - measure: retry-amplification
    comparator: at-least
    value: 9
    start: 80s
    comment: three attempts of each of two layers, and more where the user tries again
  - { measure: wasted-work, comparator: at-least, value: 90%, start: 80s }
  - { measure: goodput, comparator: at-most, value: 2/s, start: 80s }
  - { measure: storm-time, comparator: more-than, value: 60s }
  - { alert: RetryStorm, start: 20s, comment: before anybody looks at the database }
  - { measure: duplicate-effects, comparator: at-least, value: 100, comment: without idempotency keys }
