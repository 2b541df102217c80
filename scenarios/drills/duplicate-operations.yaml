name: duplicate-operations-drill
teaches: retries after timeouts duplicate writes; mitigate with idempotency keys and longer timeouts
description: >
  Retries against a slow database duplicate writes. The database slows down permanently. Half of its
  responses arrive after the caller has timed out and retried, and every attempt takes effect. The
  on-call engineer cannot speed up the database, but can make its callers tolerate the latency.
start: 2026-11-01T03:00:00Z
duration: 4m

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
  - id: slower
    at: [20s, 50s]
    fault: chaos service slow --service database --factor 2.5 --waiting

drill:
  debrief: >
    The database became slower than its caller's timeout, so writes that had taken effect were
    retried and applied again. Idempotency keys make a retry safe, and a longer timeout makes it
    unnecessary.
  hints:
    - where: "compare first attempts with retries: promql 'sum by (layer, retry) (rate(requests_total[1m]))'"
      what: the database is slow, and its callers time out too early and retry

expect:
  - measure: duplicate-effects
    comparator: at-least
    value: 100
    comment: the system does not recover without operator action
  - { measure: attempt-success, comparator: at-most, value: 90%, start: 2m }
