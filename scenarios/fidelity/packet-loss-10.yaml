name: fidelity-packet-loss-10
teaches: "10% packet loss between members raises the tail latency of puts through the leader far more than their median; elections are rare"
description: >
  etcd write latency with 10% packet loss between members. Reproduces a recorded experiment. The
  quorum keeps the median of puts through the leader nearly stable, and TCP retransmissions lengthen
  the tail. An election starts in a few seeds.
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
    fault: chaos network loss --probability 10% --nodes role:etcd --peers role:etcd --direction outbound

expect:
  - measure: write-p50
    workload: put-leader
    comparator: at-most
    value: 14.3ms
    comment: recorded 13.0 ms
  - measure: write-p99
    workload: put-leader
    comparator: at-least
    value: 100ms
  - measure: write-p99
    workload: put-leader
    comparator: at-most
    value: 800ms
    comment: recorded 300 ms
  - event: campaign-started
    comparator: equal
    value: 0
    start: 5s
    in: some-seed
    comment: no leader change in 264 s of recording, which bounds the rate only roughly
  - invariant: acknowledged-writes
