name: fidelity-partition-followers-pre-vote
teaches: "with pre-vote, partitioned followers rejoin without disruption"
description: >
  Two of five etcd members are partitioned, with pre-vote enabled. Unlike in
  fidelity/partition-followers, they do not increment their terms and rejoin without disruption.
duration: 60s

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client }

# Matches the recorded setup: the switch adds 0.3 ms to the configured delay, and a colocated client
# spends 0.3 ms each way in HTTP and the JSON gateway.
links:
  congestionControl: bbr
  default: { latency: { mean: 5300us, jitter: 150us, distribution: lognormal }, fifo: true }
  clients: { latency: 300us, fifo: true }

consensus: { preVote: true }

workloads:
  - name: writer
    target: consensus
    route: etcd-0
    closed: { sessions: 1, pace: 20ms }
    keys: { prefix: w- }
    mix: { write: 1 }
    requests: { timeout: 10s }
    start: 5s
    stop: 55s
  - name: minority
    target: consensus
    route: etcd-4
    closed: { sessions: 3, pace: 1s }
    keys: { prefix: m- }
    mix: { write: 1, linearizable: 1, serializable: 2 }
    requests: { timeout: 2s }
    start: 5s
    stop: 55s

timeline:
  # Delay these members' startup so that neither becomes the first leader.
  - at: 0s
    fault: chaos node crash --nodes etcd-3,etcd-4 --duration 3s
  - at: 20s
    fault: chaos network partition --nodes etcd-3,etcd-4 --duration 20s

expect:
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
  - measure: minority-read-availability
    comparator: equal
    value: 100%
    comment: serializable reads stay available
  - event: term-changed
    comparator: equal
    value: 0
    start: 10s
    comment: the term does not change during or after the partition
  - measure: leader-changes
    comparator: equal
    value: 0
    start: 10s
  - measure: longest-write-gap
    workload: writer
    comparator: at-most
    value: 150ms
    start: 10s
    end: 55s
  - invariant: linearizability
  - invariant: acknowledged-writes
