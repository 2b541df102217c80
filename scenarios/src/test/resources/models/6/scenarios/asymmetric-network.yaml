name: asymmetric-network
teaches: "100 ± 50 ms of outbound latency on one node causes no false failure detection"
description: >
  One etcd member has outbound latency only. Its outgoing packets are delayed by 100 ms ± 50 ms;
  incoming packets are unaffected. The other members must not treat it as failed.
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
    fault: tc qdisc add dev eth0 root netem delay 100ms 50ms

drill:
  detection: true
  debrief: >
    A netem qdisc delayed the outbound packets of one member, and expired after 90 seconds. Quorum
    does not need the slowest member, so users barely noticed. Peer round-trip times show the delay,
    and `tc qdisc show` on that member shows its cause.
  hints:
    - where: "compare peer round-trip times: promql 'rate(etcd_network_peer_round_trip_time_seconds_sum[1m])'"
      what: "one member has outbound latency but no inbound latency"

expect:
  - measure: leader-changes
    comparator: equal
    value: 0
    comment: no false failure detection
  - measure: write-availability
    comparator: at-least
    value: 99%
    comment: the protocol handles asymmetry
  - { measure: write-p99, comparator: at-least, value: 50ms, comment: the added latency reaches clients }
  - invariant: linearizability
  - invariant: acknowledged-writes
