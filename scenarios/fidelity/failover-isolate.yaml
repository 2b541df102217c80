name: fidelity-failover-isolate
teaches: "an isolated leader steps down in 1 to 2 s, fails puts after 7 s, and forces an election when it rejoins"
description: >
  Failover after the etcd leader is partitioned from its peers. Reproduces the recorded experiment
  isolate3_0ms. Clients can still reach the old leader, and two members claim leadership until
  check-quorum makes it step down. Puts to it fail after 7 s. When it rejoins, its higher term
  forces a new election.
duration: 50s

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
    comment: the old leader steps down 1 to 2 s after the partition
  - measure: leaders-at-once
    comparator: equal
    value: 2
    in: some-seed
    comment: the two leaders overlapped in 20 of 25 recorded trials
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
    comment: proposals to the old leader fail after 7.00 s
  - event: message-delivered
    where: { channel: client-reply, error: "context deadline exceeded" }
    comparator: at-least
    value: 1
    start: 17s
    end: 19.5s
    comment: requests waiting for a leader also fail after 7 s, with a different error
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
  - event: leader-changed
    where: { leader: "" }
    comparator: at-least
    value: 1
    start: 18.3s
    end: 20.3s
    comment: failed campaigns raised its term, so rejoining forces an election
  - measure: leaders
    comparator: equal
    value: 1
  - invariant: acknowledged-writes
