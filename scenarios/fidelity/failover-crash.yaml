name: fidelity-failover-crash
teaches: "after a leader crash, an election starts in 0.8 to 1.9 s and the old leader rejoins without disruption, as in etcd 3.4"
description: >
  Failover after the etcd leader is killed and restarted. Reproduces the recorded experiment
  crash3_0ms. A follower campaigns after 0.8 to 1.9 s. If a voter still honors the failed leader's
  lease, the election takes three campaigns.
duration: 40s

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
  - name: probe
    target: consensus
    open: { rate: 50/s, sessions: 50 }
    keys: { count: 200 }
    mix: { write: 1 }
    requests: { timeout: 15s }
    start: 5s
    stop: 30s

timeline:
  - at: [10s, 11s]
    fault: chaos node crash --nodes leader --duration 5s

expect:
  - event: campaign-started
    comparator: at-least
    value: 1
    start: 10.8s
    end: 12.9s
    comment: a first campaign 0.8 to 1.9 s after the crash
  - event: campaign-started
    comparator: equal
    value: 0
    start: 5s
    end: 10.8s
  - measure: leader-changes
    comparator: equal
    value: 1
    start: 5s
    comment: one leader change; the old leader rejoins without disruption
  - measure: leaderless-time
    comparator: at-most
    value: 6s
    start: 5s
    comment: recorded 0.9 to 2.4 s; each failed election adds 1 to 2 s, and 1 seed in 200 has three
  - measure: longest-write-gap
    comparator: at-most
    value: 6s
    start: 6s
    end: 30s
  - measure: longest-write-gap
    comparator: at-least
    value: 800ms
    start: 6s
    end: 30s
  - invariant: acknowledged-writes
