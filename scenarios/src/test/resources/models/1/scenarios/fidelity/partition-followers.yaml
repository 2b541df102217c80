name: fidelity-partition-followers
teaches: "two followers of five are cut off for 20 s: stale reads are answered, the return costs the others their leader"
description: >
  Recorded as part5_followers_20s: two followers of five are cut off for 20 s. The majority does not
  notice. The two campaign in vain, about once in 1.2 s together, and on their return the leader meets their
  higher term and steps down: an outage of writes although the quorum was never lost.
duration: 60s

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client }

# As the laboratory was: its switch delivers 0.3 ms after the constant delay, and a client, beside
# all members, spends 0.3 ms each way in HTTP and the JSON gateway.
links:
  congestionControl: bbr
  default: { latency: { mean: 5300us, jitter: 150us, distribution: lognormal }, fifo: true }
  clients: { latency: 300us, fifo: true }
nodes:
  default:
    service: { mean: 100us, jitter: 30us, distribution: lognormal }
    boot: 66ms
    disk: { append: 30us, fsync: { mean: 330us, jitter: 80us, distribution: lognormal } }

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
  # Members that boot late do not become the first leader.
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
    comment: serializable reads are answered all the time
  - event: campaign-started
    comparator: at-least
    value: 12
    start: 20s
    end: 40s
    comment: recorded 16 to 18
  - event: campaign-started
    comparator: at-most
    value: 22
    start: 20s
    end: 40s
  - measure: longest-write-gap
    workload: writer
    comparator: at-most
    value: 150ms
    start: 20s
    end: 40s
    comment: recorded 31 to 38 ms
  - measure: longest-write-gap
    workload: writer
    comparator: at-least
    value: 900ms
    start: 40s
    end: 55s
    comment: the disruption; recorded 1.2 to 3.7 s
  - measure: leader-changes
    comparator: equal
    value: 0
    start: 5s
    end: 40s
  - measure: leader-changes
    comparator: at-least
    value: 1
    start: 40s
  - measure: leaders
    comparator: equal
    value: 1
  - invariant: linearizability
  - invariant: acknowledged-writes
