name: fidelity-failover-pause
teaches: "a leader paused with SIGSTOP is replaced as quickly as a crashed one, although its connections stay open"
description: >
  Failover after the etcd leader is paused with SIGSTOP. Reproduces the recorded experiment
  sigstop3_0ms. Connections stay open. The election takes as long as after a crash, and the old
  leader resumes as a follower.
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
    fault: chaos node pause --nodes leader --duration 5s

expect:
  - event: campaign-started
    comparator: at-least
    value: 1
    start: 10.8s
    end: 12.9s
    comment: a first campaign 0.8 to 1.9 s after the pause
  - measure: leader-changes
    comparator: equal
    value: 1
    start: 5s
  - measure: longest-write-gap
    comparator: at-most
    value: 6s
    start: 6s
    end: 30s
    comment: recorded 0.9 to 1.8 s; a second round costs 1.0 to 1.6 s
  - event: term-changed
    comparator: equal
    value: 0
    start: 18s
    comment: resuming the old leader does not change the term
  - invariant: acknowledged-writes
