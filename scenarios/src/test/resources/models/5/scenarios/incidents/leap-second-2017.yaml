name: leap-second-2017
teaches: "one negative wall-clock duration causes panics until restart, long after the clocks are correct"
# grade: P, owner; the time compression is a modeling choice
description: >
  Cloudflare, 1 January 2017: a leap second causes DNS failures. The DNS server weights upstream
  resolvers by latency measured with the wall clock. The leap second makes a measurement negative,
  resolver selection panics, and the query fails. Only queries that need an upstream resolver
  (CNAME) are affected, on machines that had one in flight during the leap second. Those machines
  take no further measurements, so they keep failing until they are patched. Time is compressed 60
  times.

# source owner: https://blog.cloudflare.com/how-and-why-the-leap-second-affected-cloudflare-dns/
start: 2016-12-31T23:59:00Z # grade: chosen; a minute before the leap second (owner)
duration: 8m30s # grade: chosen

topology:
  nodes:
    # grade: chosen; Cloudflare had more machines, in 102 data centers
    - { role: service, service: rrdns, count: 20 }
    - { role: service, service: resolver }
    - { role: client, count: 2 }

services:
  graph:
    # grade: chosen
    - { name: rrdns, work: 1ms, measuresLatencyWith: wall-clock }
    - { name: resolver, work: 100ms, concurrency: 1000 }
  edges:
    # grade: chosen; the postmortem says that few queries need a resolver. One failing machine of 20
    # affects 0.2% of all queries, about the reported peak (P, owner).
    - { from: rrdns, to: resolver, share: 4%, timeout: 2s, retry: { attempts: 0 } }

workloads:
  # grade: chosen
  - name: queries
    target: services
    open: { rate: 200/s, sessions: 1000 }
    mix: { read: 1 }
    requests: { timeout: 5s, retries: 0 }
    start: 5s

timeline:
  - id: leap-second
    at: 60s # grade: P, owner; offset 0
    fault: chaos time leap --mode step --nodes all --role service
  - id: worst-machines-patched
    at: 150s # grade: P, owner; within 90 minutes
    # grade: chosen; the worst-affected machines are not named
    fault: chaos node restart --down 100ms --nodes rrdns-0,rrdns-1,rrdns-2,rrdns-3,rrdns-4,rrdns-5,rrdns-6,rrdns-7,rrdns-8,rrdns-9
  - id: all-patched
    at: 465s # grade: P, owner; 6 hours 45 minutes
    fault: chaos node restart --down 100ms --nodes all --role service # grade: chosen

expect:
  - { measure: request-success, comparator: at-least, value: 99.9%, end: 60s }
  - event: service-call-withheld
    where: { reason: panic }
    comparator: equal
    value: 0
    end: 60s
  - event: service-call-withheld
    where: { reason: panic }
    comparator: at-least
    value: 20
    start: 70s
    end: 150s
    in: some-seed
    comment: machines with a resolver query in flight at the leap second keep failing
  - measure: request-success
    comparator: at-least
    value: 99%
    start: 65s
    end: 148s
    comment: errors peaked below 1% (owner)
  - metric: sum(rate(http_server_request_duration_seconds_count{instance=~"rrdns-[0-9]:.*",http_response_status_code="500"}[1m])) or vector(0)
    comparator: equal
    value: 0
    start: 215s
    end: 460s
    continuous: true
    comment: the worst-affected machines were patched first (owner) and stay healthy
  - event: service-call-withheld
    where: { reason: panic }
    comparator: equal
    value: 0
    start: 466s
    comment: resolved worldwide after 6 h 45 min (owner)
