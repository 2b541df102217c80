name: message-loss
teaches: "with 10% packet loss on every node, TCP retransmissions let nearly all writes succeed, and there are no phantom writes"
description: >
  Every node drops 10% of incoming packets. TCP retransmits them, so tail latency grows, but there
  are no lost or phantom writes.
start: 2026-11-01T09:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

links:
  default: { latency: 5ms }

workloads:
  - name: config
    target: consensus
    open: { rate: 50/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 40, serializable: 10, write: 50 }
    requests: { timeout: 10s }
    stop: 160s

timeline:
  - at: [30s, 45s]
    for: 90s
    nodes: all
    fault: >
      iptables -A INPUT -m statistic --mode random
      --probability 0.1 -j DROP

drill:
  detection: true
  debrief: >
    A firewall rule dropped 10% of incoming packets on every node for 90 seconds. TCP
    retransmissions turned the loss into latency. Compare messages sent with messages received, and
    look for the rule with `iptables -S`.
  hints:
    - where: "compare messages sent with messages received: promql '1 - sum by (destination) (rate(messages_received_total[1m])) / sum by (destination) (rate(messages_sent_total[1m]))'"
      what: "10% of packets are dropped"

expect:
  # A retransmission and its acknowledgment both arrive about 80% of the time. About once per 1,000
  # s, a stream therefore stalls for rafthttp's 5 s ConnReadTimeout (Linux 6.18 on such a path: 0.5
  # to 0.9 times). The stream reconnects and drops the proposals forwarded on it, as Raft allows.
  # Over 200 seeds, the lowest write availability was 96.8%, and a third reached 100%.
  - measure: write-availability
    comparator: at-least
    value: 95%
    comment: retries succeed, except for proposals on a stream that disconnects
  - measure: retransmissions
    comparator: at-least
    value: 100
  - invariant: phantom-writes
    comment: no phantom writes
  - invariant: linearizability
  - invariant: acknowledged-writes
