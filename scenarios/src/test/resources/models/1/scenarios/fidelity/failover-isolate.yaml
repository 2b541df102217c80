name: fidelity-failover-isolate
teaches: "the leader is cut off from its peers only: it steps down after 1 to 2 s, puts on it fail after 7 s, its return disturbs"
description: >
  Recorded as isolate3_0ms: the leader is cut off from its peers, not from its clients. It leads on
  until check-quorum makes it step down, so that for a while two hold themselves for the leader. A
  put on it fails after 7 s; when it comes back its higher term costs the others their leader.
duration: 50s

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
    open: { rate: 50/s, sessions: 500 }
    keys: { count: 200 }
    mix: { write: 1 }
    requests: { timeout: 15s }
    start: 5s
    stop: 40s

timeline:
  - at: 10s
    fault: chaos network partition --nodes leader --duration 8.3s

expect:
  - event: quorum-lost
    comparator: equal
    value: 1
    start: 10.9s
    end: 12.1s
    comment: the old leader steps down 1 to 2 s after the cut
  - measure: leaders-at-once
    comparator: equal
    value: 2
    in: some-seed
    comment: in 20 of 25 recorded trials the new leader was there before the old one was gone
  - event: message-delivered
    where: { channel: client-reply, error: "etcdserver: request timed out" }
    comparator: equal
    value: 0
    end: 16.9s
    comment: nothing fails before 7 s
  - event: message-delivered
    where: { channel: client-reply, error: "etcdserver: request timed out" }
    comparator: at-least
    value: 1
    start: 16.9s
    end: 17.2s
    comment: what had been proposed to the old leader fails after 7.00 s
  - event: message-delivered
    where: { channel: client-reply, error: "context deadline exceeded" }
    comparator: at-least
    value: 1
    start: 17s
    end: 19.5s
    comment: what waits for a leader fails after 7 s too, in other words
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
  - event: leader-changed
    where: { leader: "" }
    comparator: at-least
    value: 1
    start: 18.3s
    end: 20.3s
    comment: back again it disturbs the others, for it campaigned in vain
  - measure: leaders
    comparator: equal
    value: 1
  - invariant: linearizability
  - invariant: acknowledged-writes
