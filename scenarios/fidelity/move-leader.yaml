name: fidelity-move-leader
description: >
  Leadership transfer with etcdctl move-leader. Reproduces the recorded experiment move_leader_5ms,
  with 5 ms one-way latency. The command takes one heartbeat interval, because the server polls for
  the new leader at that interval. Clients do not wait for an election timeout.
teaches: "etcdctl move-leader returns after one heartbeat interval; a transfer to an unreachable member leaves the leader unchanged"
duration: 60s

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.4.23 }
    - { role: client }

# Matches the recorded setup: the switch adds 0.3 ms to the configured delay, and a colocated client
# spends 0.3 ms each way in HTTP and the JSON gateway.
links:
  congestionControl: bbr
  default: { latency: { mean: 5300us, jitter: 150us, distribution: lognormal }, fifo: true }
  clients: { latency: 300us, fifo: true }

workloads:
  - name: probe
    target: consensus
    open: { rate: 50/s, sessions: 50 }
    keys: { count: 200 }
    mix: { write: 1 }
    requests: { timeout: 15s }
    start: 5s
    stop: 55s

timeline:
  - at: 10s
    fault: chaos raft move-leader --to follower
  # The second transfer to the same member is a no-op.
  - at: 20s
    fault: chaos raft move-leader --to etcd-1
  - at: 25s
    fault: chaos raft move-leader --to etcd-1
  # Unreachable target: etcdctl times out after five seconds, and the leader does not change.
  - at: 30s
    for: 15s
    fault: chaos network partition --nodes etcd-2
  - at: 35s
    fault: chaos raft move-leader --to etcd-2

expect:
  - event: act-done
    comparator: equal
    value: 0
    start: 10s
    end: 10.1s
  - event: act-done
    comparator: equal
    value: 1
    start: 10.1s
    end: 10.103s
    comment: recorded 100.9 to 102.1 ms
  - event: act-done
    comparator: equal
    value: 1
    start: 25s
    end: 25.03s
    comment: a transfer to the current leader succeeds immediately
  - event: act-failed
    where: { answer: context deadline exceeded }
    comparator: equal
    value: 1
    start: 39.99s
    end: 40.05s
    comment: recorded after 5.03 s
  - event: act-failed
    comparator: equal
    value: 1
    comment: no other command fails
  - measure: longest-write-gap
    comparator: at-most
    value: 500ms
    start: 6s
    end: 30s
    comment: the transfer takes a few round trips; no recorded election started before 0.81 s
  - measure: leader-changes
    comparator: at-most
    value: 2
    start: 6s
    end: 45s
    comment: one for each of the first two commands, unless etcd-1 was already the leader
  - invariant: acknowledged-writes
