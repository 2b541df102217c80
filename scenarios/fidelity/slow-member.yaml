name: fidelity-slow-member
teaches: "100 ± 50 ms of latency on one follower does not affect clients of other members"
description: >
  One etcd follower has 100 ms ± 50 ms of latency in each direction. Reproduces a recorded
  experiment with per-packet jitter. Clients of other members are unaffected, and no election
  starts.
duration: 60s

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.4.23 }
    - { role: client }

# Matches the recorded setup: the switch adds 0.3 ms to the configured delay, and a colocated client
# spends 0.3 ms each way in HTTP and the JSON gateway.
links:
  congestionControl: bbr
  default: { latency: { mean: 1300us, jitter: 150us, distribution: lognormal }, fifo: true }
  clients: { latency: 300us, fifo: true }

workloads:
  - name: put-leader
    target: consensus
    route: leader
    closed: { sessions: 1 }
    keys: { prefix: a- }
    mix: { write: 1 }
    start: 10s
    stop: 50s

timeline:
  - at: 5s
    fault: chaos network delay --latency 100ms --jitter 50ms --distribution uniform --nodes follower --duration 50s

expect:
  - { measure: replica-lag-max, comparator: at-least, value: 50ms, comment: the slow member lags }
  - measure: write-p50
    comparator: at-least
    value: 3ms
  - measure: write-p50
    comparator: at-most
    value: 5ms
    comment: recorded 4.3 ms, unaffected by the slow follower
  - measure: write-p99
    comparator: at-most
    value: 12ms
    comment: recorded 6.8 ms
  - event: campaign-started
    comparator: equal
    value: 0
    start: 4s
