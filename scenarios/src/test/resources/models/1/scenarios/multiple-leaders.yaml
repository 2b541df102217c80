name: multiple-leaders
teaches: "a leader that was cut off goes on leading: kill -TERM ends the one with the lower term, one leader remains, nothing is lost"
description: >
  The playbook's multiple leaders. The members do not check whether their leader still reaches a
  majority (check-quorum is off), so that a leader that is cut off leads on in
  its old term while the others elect another. It commits nothing, but it takes writes that nobody
  will ever see, and whoever asks it waits. The operators compare terms, send SIGTERM to the one that
  lives in the lower one, and see that one leader remains; the cut ends only after that.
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
    comment: the lower term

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
    comment: a single leader remains, while the cut is still there
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
    comment: the false leader committed nothing
  - { measure: write-availability, comparator: at-least, value: 99%, start: 125s, end: 150s }
  - { invariant: one-leader-per-term }
  - { invariant: linearizability }
  - invariant: acknowledged-writes
    comment: data is consistent after recovery
