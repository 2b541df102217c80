name: network-delay-injection
teaches: "500 ms of outbound latency on one node degrades service without cascading timeouts"
description: >
  One etcd member has 500 ms of outbound latency. That is half the election timeout: requests slow
  down, but timeouts do not cascade.
start: 2026-11-01T09:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

workloads:
  - name: config
    target: consensus
    open: { rate: 50/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 40, serializable: 10, write: 50 }
    requests: { timeout: 5s }
    stop: 160s

timeline:
  - at: [30s, 45s]
    for: 90s
    nodes: 20%
    fault: tc qdisc add dev eth0 root netem delay 500ms

drill:
  detection: true
  debrief: >
    A netem qdisc delayed the outbound packets of one member by 500 ms for 90 seconds. Only requests
    through that member were slow. Peer round-trip times identify it.
  hints:
    - where: "compare peer round-trip times: promql 'rate(etcd_network_peer_round_trip_time_seconds_sum[1m])'"
      what: "one member has 500 ms of outbound latency"

expect:
  - measure: write-availability
    comparator: at-least
    value: 99%
    comment: graceful degradation
  - { measure: write-p99, comparator: at-least, value: 400ms, comment: the added latency reaches clients }
  - measure: write-p99
    comparator: at-most
    value: 4s
  - measure: leader-changes
    comparator: equal
    value: 0
    comment: no cascading timeouts
  - invariant: linearizability
  - invariant: acknowledged-writes
