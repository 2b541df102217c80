name: fork-halted-writes
teaches: "freezing non-critical writes on an alert halves the uncommitted entries on a partitioned leader"
description: >
  Auto-remediation freezes non-critical writes when the Raft log forks. As in multiple-leaders,
  check-quorum is off, so a partitioned leader keeps appending entries that it cannot commit.
  ForkDetected fires and triggers the freeze. The 30% of writes that are critical continue, so the
  fork grows more slowly. Resuming writes is left to an operator.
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
    mix: { linearizable: 50, write: 50 }
    requests: { critical: 30%, timeout: 3s }
    stop: 170s

timeline:
  - id: know-the-leader
    at: 10s
    fault: chaos raft move-leader --to etcd-0
  - id: cut
    at: 30s
    for: 100s
    fault: chaos network partition --nodes etcd-0

remedies:
  - { alert: ForkDetected, fault: chaos writes freeze --of consensus --scope non-critical }

expect:
  - { measure: fork-length, comparator: at-least, value: 1, start: 40s, end: 60s }
  - measure: fork-length
    comparator: at-most
    value: 350
    start: 129s
    end: 130s
    comment: most writes that could not have committed were rejected
  - { measure: writes-frozen, comparator: at-least, value: 100 }
  - { invariant: one-leader-per-term }
  - { invariant: linearizability }
  - { invariant: acknowledged-writes }
