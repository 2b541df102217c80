name: fidelity-packet-loss-1
teaches: "packet loss between members raises tail latency but changes neither the median nor the leader"
description: >
  etcd write latency with 1% packet loss between members. Reproduces a recorded experiment. The
  quorum keeps the median stable, TCP retransmissions lengthen the tail, and the leader does not
  change.
duration: 60s

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.4.23 }
    - { role: client }

# Matches the recorded setup: virtual Ethernet between members, and a colocated client that spends
# 0.3 ms each way in HTTP and the JSON gateway.
links:
  congestionControl: bbr
  default: { latency: 40us, fifo: true }
  clients: { latency: 300us, fifo: true }

workloads:
  - name: put-leader
    target: consensus
    route: leader
    closed: { sessions: 1 }
    keys: { prefix: a- }
    mix: { write: 1 }
    requests: { timeout: 20s }
    start: 5s
    stop: 35s
  - name: put-anywhere
    target: consensus
    closed: { sessions: 1 }
    keys: { prefix: b- }
    mix: { write: 1 }
    requests: { timeout: 20s }
    start: 36s
    stop: 56s

timeline:
  # As in the recorded setup, the faults start after the members connect, so TCP has measured the
  # minimum round-trip time.
  - at: 2s
    fault: chaos network delay --latency 5300us --nodes role:etcd --peers role:etcd --direction outbound
  - at: 2s
    fault: chaos network loss --probability 1% --nodes role:etcd --peers role:etcd --direction outbound

expect:
  - measure: write-p50
    workload: put-leader
    comparator: at-most
    value: 13.5ms
    comment: recorded 12.3 ms, as without loss
  - measure: write-p50
    workload: put-anywhere
    comparator: at-most
    value: 25.5ms
    comment: recorded 23.3 ms
  - measure: write-p99
    workload: put-anywhere
    comparator: at-most
    value: 260ms
    comment: recorded 34 ms, at most 118 ms; a retransmission timeout takes at least 200 ms
  - measure: retransmissions
    comparator: at-least
    value: 10
  - event: campaign-started
    comparator: equal
    value: 0
    start: 5s
    comment: no leader change in 264 s of recording
