name: message-loss
teaches: "every node drops a tenth of what arrives: retries succeed, no phantom writes"
description: >
  The third experiment of the time checklist. Every node drops a tenth of what arrives. TCP sends
  it again: the tail of the latency grows, nothing is lost and nothing appears from nowhere.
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
  hints:
    - where: "compare what is asked with what is answered: promql '1 - sum by (destination) (rate(messages_received_total[1m])) / sum by (destination) (rate(messages_sent_total[1m]))'"
      what: "every tenth packet is lost"

expect:
  # A retransmission and its acknowledgement get through four times in five, so in a thousand
  # seconds about one stream is silent for the five of rafthttp's ConnReadTimeout (Linux 6.18 on
  # such a path: 0.5 to 0.9). It is dialled anew, and the writes that a follower had forwarded on
  # it are gone, as raft's proposals may be: the worst of 200 seeds answered 96.8 %, a third of
  # them every write.
  - measure: write-availability
    comparator: at-least
    value: 95%
    comment: retries succeed, but for what is in a stream that breaks
  - measure: retransmissions
    comparator: at-least
    value: 100
  - invariant: phantom-writes
    comment: no phantom writes
  - invariant: linearizability
  - invariant: acknowledged-writes
