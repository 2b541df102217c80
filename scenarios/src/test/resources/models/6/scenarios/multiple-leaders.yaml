name: multiple-leaders
teaches: "stopping the stale leader (the one with the lower term) leaves one leader and loses no data"
description: >
  A partitioned etcd leader stays in its role while another is elected. Check-quorum is off, so the
  stale leader accepts writes that it cannot commit, and its clients time out. Operators compare
  terms, send SIGTERM to the leader with the lower term, and verify that one leader remains before
  the network heals.
start: 2026-11-01T03:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

consensus: { checkQuorum: false }

workloads:
  - name: config
    target: consensus
    open: { rate: 50/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 50, write: 50 }
    requests: { timeout: 3s }
    stop: 150s

timeline:
  - id: know-the-leader
    at: 10s
    fault: chaos raft move-leader --to etcd-0
  - id: cut
    at: 30s
    for: 80s
    fault: chaos network partition --nodes etcd-0
  - id: step-down
    at: 60s
    fault: chaos raft step-down --nodes etcd-0
    comment: the leader with the lower term

expect:
  - measure: leaders
    comparator: equal
    value: 2
    start: 40s
    end: 60s
    continuous: true
    comment: split brain
  - { measure: fork-length, comparator: at-least, value: 1, start: 40s, end: 60s }
  - measure: leaders
    comparator: at-most
    value: 1
    start: 70s
    continuous: true
    comment: one leader remains, even before the network heals
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
    comment: the stale leader committed nothing
  - { measure: write-availability, comparator: at-least, value: 99%, start: 125s, end: 150s }
  - { invariant: one-leader-per-term }
  - { invariant: linearizability }
  - invariant: acknowledged-writes
    comment: data is consistent after recovery
