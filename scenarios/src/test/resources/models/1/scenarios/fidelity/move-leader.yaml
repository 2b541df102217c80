name: fidelity-move-leader
description: >
  Recorded as move_leader_5ms: etcdctl move-leader at 5 ms one way takes one heartbeat interval,
  because the server looks for the new leader that often, and costs its clients no election.
teaches: a leader hands over within a heartbeat interval and its clients notice nothing; to a member that nobody reaches it keeps the lead
duration: 60s

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.4.23 }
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
  # Twice to the same member: the second time there is nothing to do.
  - at: 20s
    fault: chaos raft move-leader --to etcd-1
  - at: 25s
    fault: chaos raft move-leader --to etcd-1
  # A target that nobody reaches: etcdctl gives up after five seconds, and the leader stays.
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
    comment: to the leader itself it succeeds at once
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
    comment: and nothing else fails
  - measure: longest-write-gap
    comparator: at-most
    value: 500ms
    start: 6s
    end: 30s
    comment: the transfer takes a few round trips; a first campaign was never seen before 0.81 s
  - measure: leader-changes
    comparator: at-most
    value: 2
    start: 6s
    end: 45s
    comment: one for each of the first two commands, unless etcd-1 led already
  - invariant: linearizability
  - invariant: acknowledged-writes
