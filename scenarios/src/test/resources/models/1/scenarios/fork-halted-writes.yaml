name: fork-halted-writes
teaches: "an alert halts the writes that can wait: a leader that was cut off appends half as much that will be lost"
description: >
  What is in multiple-leaders, with nobody there: a leader is cut off, leads on in its old term, for
  members do not check their quorum, and appends what it can never commit. The alert ForkDetected
  carries out the remedy that it names, halt non-critical writes, and the front turns them away. Three
  writes in ten are critical and go on, so that the fork still grows, more slowly. When to resume is
  for people to say.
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
    comment: most of what would have been lost was never taken
  - { measure: writes-frozen, comparator: at-least, value: 100 }
  - { invariant: one-leader-per-term }
  - { invariant: linearizability }
  - { invariant: acknowledged-writes }
