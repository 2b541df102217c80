name: fidelity-packet-loss-1
teaches: "all links between members lose packets: the median stays, the tail is TCP's, no leader falls"
description: >
  Recorded as table C at 1 %: every link between members loses packets. The quorum hides it from the
  median; the tail comes from TCP, and no leader falls.
duration: 60s

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.4.23 }
    - { role: client }

# As the laboratory was: virtual Ethernet between members, and a client beside all of them that
# spends 0.3 ms each way in HTTP and the JSON gateway.
links:
  congestionControl: bbr
  default: { latency: 40us, fifo: true }
  clients: { latency: 300us, fifo: true }
nodes:
  default:
    service: { mean: 100us, jitter: 30us, distribution: lognormal }
    boot: 66ms
    disk: { append: 30us, fsync: { mean: 330us, jitter: 80us, distribution: lognormal } }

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
  # As in the laboratory the network is made bad once the members are connected, so that TCP has
  # seen the path at its shortest.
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
    comment: recorded 34 ms and at most 118 ms; a retransmission time-out takes 200 ms at least
  - measure: retransmissions
    comparator: at-least
    value: 10
  - event: campaign-started
    comparator: equal
    value: 0
    start: 5s
    comment: no leader fell in 264 s
  - invariant: linearizability
