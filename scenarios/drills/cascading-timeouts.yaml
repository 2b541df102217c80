name: cascading-timeouts-drill
teaches: a slow database exposes inverted timeouts; fix them with a timeout budget
description: >
  A slow database causes timeouts along the call chain. Database latency rises from 50 ms to 600 ms
  and stays there. svc-order would wait long enough, but the gateway times out after 500 ms, so
  every request is abandoned and retried while its work still runs. Setting each timeout to 1.5
  times the sum of the downstream timeouts restores service.
start: 2026-11-01T03:00:00Z
duration: 4m

topology:
  nodes:
    - { role: service, service: api-gw, count: 2 }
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
    - { name: svc-order }
    - name: database
      work: { mean: 50ms, jitter: 1ms, distribution: normal }
      stateful: true
  edges:
    - { from: api-gw, to: svc-order, timeout: 500ms }
    - { from: svc-order, to: database }

workloads:
  - name: shop
    target: services
    open: { rate: 40/s, sessions: 100 }
    keys: { count: 50 }
    mix: { read: 80, write: 20 }
    requests: { timeout: 5s, retries: 0, critical: 30% }

timeline:
  - id: slower
    at: [20s, 50s]
    fault: chaos service slow --service database --factor 12 --waiting

drill:
  debrief: >
    The database became 12 times slower. The gateway timed out before the service below it, so it
    abandoned and retried requests whose work was still running. Each timeout must exceed the sum of
    the timeouts below it. Load shedding drains the queues, and must be lifted afterward.
  hints:
    - where: "check each hop of the call chain: promql 'sum by (service, destination) (rate(messages_received_total[1m]))'"
      what: the database is slow, and the gateway times out before svc-order does

expect:
  - { measure: request-success, comparator: at-least, value: 99%, end: 20s }
  - measure: request-success
    comparator: at-most
    value: 40%
    start: 2m
    comment: the system does not recover without operator action
