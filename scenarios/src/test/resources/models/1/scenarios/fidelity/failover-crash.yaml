name: fidelity-failover-crash
teaches: "the leader is killed, as recorded of a real etcd 3.4: a campaign after 0.8 to 1.9 s, writes again within 3.5 s, a quiet return"
description: >
  Recorded as crash3_0ms: the leader is killed and starts again. A follower campaigns between 0.8
  and 1.9 s later; when a voter still trusts the lease of the dead leader it takes three campaigns.
duration: 40s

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
    comment: one new leader; the old one comes back without disturbing it
  - measure: leaderless-time
    comparator: at-most
    value: 6s
    start: 5s
    comment: recorded 0.9 to 2.4 s; a round in vain costs 1 to 2 s more, and one seed in 200 has three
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
  - invariant: linearizability
  - invariant: acknowledged-writes
