name: cascade-timeout
teaches: "a timeout ladder stands upside down, and the database is slow: mended while the database stays slow"
description: >
  The playbook's cascading timeouts. The database answers in 1.2 seconds instead of 50 ms and would
  still be in time, but the gateway waits one second only for svc-order, which itself waits two for
  the database: a timeout ladder that is upside down. Every order is given up, tried again and done
  for nobody, and its attempts fill the gateway until requests fail that need no order. The
  operators find the ladder and apply the playbook: timeouts are set to the sum of those below and
  half as much again, what is not critical is shed at the gateway until the queues are short, and
  reads come from caches, however old what they hold. The database stays slow.
duration: 2m

topology:
  nodes:
    - { role: service, service: api-gw, count: 2 }
    - { role: service, service: svc-auth }
    - { role: service, service: svc-user }
    - { role: service, service: svc-order }
    - { role: service, service: database }
    - { role: client, count: 2 }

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
    fault: chaos service slow --service database --factor 24
    comment: and it stays slow
  - id: shed
    at: 60s
    for: 25s
    fault: chaos service shed --service api-gw --by non-critical
  - id: budget
    at: 75s
    fault: chaos service timeout-budget
    comment: for api-gw:svc-order the two seconds below, and half as much again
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
    comment: half of the requests need no order, and most of them fail all the same
  - event: service-attempt-ended
    where: { edge: "api-gw:svc-order", outcome: ok }
    comparator: equal
    value: 0
    start: 30s
    end: 60s
    comment: the edge whose timeout is of no use
  - event: service-attempt-ended
    where: { edge: "svc-order:database", outcome: timeout }
    comparator: equal
    value: 0
    comment: although the database is always in time
  - { measure: wasted-work, comparator: at-least, value: 50%, start: 40s, end: 60s }
  - measure: critical-success
    comparator: at-least
    value: 10%
    start: 70s
    end: 75s
    comment: critical ones that need no order; without shedding there is none
  - { measure: critical-success, comparator: at-least, value: 95%, start: 80s, end: 85s }
  - measure: request-success
    comparator: at-least
    value: 99%
    start: 95s
    comment: as slow a database as before, and a ladder that stands
  - { measure: retry-amplification, comparator: at-most, value: 1.1, start: 95s }
  - measure: request-p50
    comparator: at-most
    value: 500ms
    start: 100s
    comment: more than half of the requests wait for no database
