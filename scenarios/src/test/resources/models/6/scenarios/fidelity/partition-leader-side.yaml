name: fidelity-partition-leader-side
teaches: "a leader in the minority steps down; in some seeds a timed-out write commits later"
description: >
  The etcd leader and one of four followers are partitioned for 20 s. Reproduces the recorded
  experiment part5_leaderside_20s. The majority elects a new leader, and the old one steps down
  within two election timeouts. A forwarded put whose client timed out can still commit after the
  network heals (a ghost write).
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
    route: round-robin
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
  # Delay this member's startup so that it does not become the first leader.
  - at: 0s
    fault: chaos node crash --nodes etcd-4 --duration 3s
  # These two faults together separate the leader and etcd-4 from the other members.
  - at: 20s
    fault: chaos network partition --nodes leader --peers etcd-0,etcd-1,etcd-2,etcd-3 --duration 20s
  - at: 20s
    fault: chaos network partition --nodes etcd-4 --peers followers --duration 20s

expect:
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
  - measure: minority-read-availability
    comparator: equal
    value: 100%
    comment: serializable reads stay available
  - event: quorum-lost
    comparator: equal
    value: 1
    start: 20.9s
    end: 22.1s
    comment: the old leader steps down; recorded after 1.5 to 1.9 s
  - measure: leader-changes
    comparator: equal
    value: 1
    start: 5s
    end: 40s
    comment: the majority has its own leader
  - measure: ghost-writes
    comparator: at-least
    value: 1
    in: some-seed
    comment: in all three recorded runs, one failed put was present after the network healed
  - measure: leaders
    comparator: equal
    value: 1
  - invariant: linearizability
  - invariant: acknowledged-writes
