name: dynamodb-2015
teaches: "storage servers all ask for their membership at once: broken until requests are paused and re-admitted"
# grade: P, owner; the compression is our choice
description: >
  AWS DynamoDB us-east-1, 20 September 2015: storage servers ask a metadata service for their
  membership and take themselves out of service when the answer is late. A brief network disruption
  makes many ask at once; with membership lists that have grown, answers exceed the time limit,
  servers retry, and the load stays. It does not heal by itself: operators pause the requests to the
  metadata service and let the servers ask again by and by. Time is compressed 100 times.

# source owner: https://aws.amazon.com/message/5467D2/ (opening read)
# source notes: notes that quote it
start: 2015-09-20T09:18:30Z # grade: P, owner; offset 0, 09:19 UTC (02:19 PDT), falls on 0:30
duration: 240s # grade: chosen

topology:
  nodes:
    # grade: chosen; the owner gives no number of servers
    - { role: service, service: storage, count: 4 }
    - { role: service, service: metadata }
    - { role: client, count: 2 }

services:
  # grade: chosen
  default: { concurrency: 2000, queue: 1000, work: 1ms }
  graph:
    - { name: storage }
    # Lists had doubled or tripled, so that an answer takes longer, and nobody watched their size
    # (owner). These are 80 answers a second, of which leases ask for about 41.
    - { name: metadata, concurrency: 2, queue: 1000, work: 25ms }
  edges:
    # A membership is a lease: cached while it lives, gone when its renewal fails, and without it
    # the server refuses (the fence, owner).
    # grade: chosen
    - from: storage
      to: metadata
      timeout: 1s
      retry: { attempts: 2, base: 25ms, cap: 250ms }
      cache: { mode: on, ttl: 12s, deleteOnError: true }

workloads:
  # grade: chosen
  - name: customers
    target: services
    open: { rate: 30/s, sessions: 60 }
    keys: { prefix: partition-, count: 180 }
    mix: { read: 1 }
    requests: { timeout: 5s, retries: 1, backoff: 200ms }
  # No server has a membership at the start: most customers come when the first have warmed it.
  - name: more-customers
    target: services
    open: { rate: 120/s, sessions: 240 }
    keys: { prefix: partition-, count: 180 }
    mix: { read: 1 }
    requests: { timeout: 5s, retries: 1, backoff: 200ms }
    start: 20s

timeline:
  - id: disruption
    at: 30s # grade: P, owner; offset 0
    for: 10s # grade: chosen; its length is not stated
    fault: chaos network partition --nodes metadata-0
  - id: pause
    at: 130s # grade: S, notes; +2:47 h, which is 100 s after 0:30
    for: 20s # grade: chosen
    fault: chaos service breaker --edge storage:metadata --state open
    comment: requests to the metadata service are paused
  - id: readmit
    # grade: chosen
    at: 149s
    for: 40s
    fault: chaos service admit --share 25%
    comment: re-admitted afterwards; capacity was added too (notes), which this model does without

expect:
  - { measure: request-success, comparator: at-least, value: 99%, start: 10s, end: 30s }
  - measure: request-success
    comparator: at-most
    value: 45%
    start: 60s
    end: 130s
    comment: >
      the disruption is over since 0:40; the error rate of customers settled near 55 % 18 minutes
      after it began (notes), and this model, in which nobody but the operators does anything, comes
      out worse
  - { measure: retry-amplification, comparator: at-least, value: 1, start: 60s, end: 130s }
  - { measure: breaker-open-time, comparator: at-least, value: 15s }
  - measure: request-success
    comparator: at-least
    value: 99%
    start: 210s
    comment: largely normal at +4:51 h (notes), which is 175 s after 0:30
