name: fidelity-partition-followers
teaches: "partitioned followers serve only serializable reads and, without pre-vote, force an election when they rejoin"
description: >
  Two followers of a five-member etcd cluster are partitioned for 20 s. Reproduces the recorded
  experiment part5_followers_20s. The majority is unaffected, while the minority starts a failed
  election about every 1.2 s. When the network heals, the leader sees the higher term and steps
  down, causing a write outage although quorum was never lost.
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
    comment: write outage on rejoin; recorded 1.2 to 3.7 s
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
