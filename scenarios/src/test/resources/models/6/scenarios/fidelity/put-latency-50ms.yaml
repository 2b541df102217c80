name: fidelity-put-latency-50ms
teaches: "a request takes two one-way delays through the leader, four through a follower, and none for a local read"
description: >
  etcd request latency with a 50 ms one-way delay. Reproduces a recorded experiment. A put takes two
  one-way delays plus 1 to 2.5 ms through the leader, and four plus 2 to 3.5 ms through a follower.
  A linearizable read takes the same delays without the disk write; a serializable read is local.
duration: 60s

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.4.23 }
    - { role: client }

# Matches the recorded setup: the switch adds 0.3 ms to the configured delay, and a colocated client
# spends 0.3 ms each way in HTTP and the JSON gateway.
links:
  congestionControl: bbr
  default: { latency: { mean: 50300us, jitter: 150us, distribution: lognormal }, fifo: true }
  clients: { latency: 300us, fifo: true }

workloads:
  - name: put-leader
    target: consensus
    route: leader
    closed: { sessions: 1 }
    keys: { prefix: a- }
    mix: { write: 1 }
    start: 5s
    stop: 25s
  - name: put-anywhere
    target: consensus
    closed: { sessions: 1 }
    keys: { prefix: b- }
    mix: { write: 1 }
    start: 26s
    stop: 36s
  - name: read-leader
    target: consensus
    route: leader
    closed: { sessions: 1 }
    keys: { prefix: a- }
    mix: { linearizable: 1 }
    start: 37s
    stop: 47s
  - name: read-local
    target: consensus
    closed: { sessions: 1, pace: 20ms }
    keys: { prefix: a- }
    mix: { serializable: 1 }
    start: 48s
    stop: 58s

expect:
  - measure: write-p50
    workload: put-leader
    comparator: at-least
    value: 101ms
  - measure: write-p50
    workload: put-leader
    comparator: at-most
    value: 102.6ms
    comment: recorded 102.0 ms
  - measure: write-p50
    workload: put-anywhere
    comparator: at-least
    value: 201ms
  - measure: write-p50
    workload: put-anywhere
    comparator: at-most
    value: 204ms
    comment: two of three requests go through a follower; recorded 202.9 ms
  - measure: read-p50
    workload: read-leader
    comparator: at-least
    value: 100.6ms
  - measure: read-p50
    workload: read-leader
    comparator: at-most
    value: 102.4ms
    comment: recorded 101.8 ms
  - measure: read-p50
    workload: read-local
    comparator: at-least
    value: 300us
  - measure: read-p50
    workload: read-local
    comparator: at-most
    value: 1.2ms
    comment: recorded 0.6 ms
  - event: campaign-started
    comparator: equal
    value: 0
    start: 5s
  - invariant: linearizability
