name: asymmetric-network
teaches: "one node sends 100 ± 50 ms late: no false deaths"
description: >
  The fourth experiment of the time checklist. What one node sends takes 100 ms, give or take 50;
  what it is sent takes no longer than before. It is slow in one direction, and it is not dead.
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
  hints:
    - where: "compare the members' round trips: promql 'rate(etcd_network_peer_round_trip_time_seconds_sum[1m])'"
      what: "what one member sends comes late, what it receives does not"

expect:
  - measure: leader-changes
    comparator: equal
    value: 0
    comment: no false deaths
  - measure: write-availability
    comparator: at-least
    value: 99%
    comment: the protocol handles asymmetry
  - { measure: write-p99, comparator: at-least, value: 50ms, comment: which it has to }
  - invariant: linearizability
  - invariant: acknowledged-writes
