name: double-vote-odd-group
teaches: "five members compare votes: one liar still makes two leaders of a term in some seed; they hear from each other and resign, and the liar is removed within 30 s"
description: >
  The same five members as in double-vote-undetected, which compare votes now. Evidence comes after the
  act: when two majorities share nobody but the liar there are two leaders before anybody can know.
  What can be promised is that it does not last: a leader that hears another one of its own term
  resigns, and whoever leads next has the liar removed.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 1 }

consensus: { preVote: false, voteEvidence: true }

links:
  # A request for votes takes longer than a tick, so that others campaign before it has arrived.
  default: { latency: { mean: 150ms, jitter: 20ms } }
  clients: { latency: 5ms }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s }
    keys: { count: 10 }
    mix: { linearizable: 50, write: 50 }
    requests: { timeout: 3s }
    stop: 100s

timeline:
  - id: liar
    at: 5s
    fault: chaos node lie --what vote --probability 0.5 --nodes 1/role:etcd
  - at: [8s, 10s]
    every: 8s
    until: 95s
    fault: chaos node crash --kind kill --nodes leader --duration 500ms

expect:
  - invariant: one-leader-per-term
    verdict: violated
    in: some-seed
    comment: both leaders have the liar's vote
  - { measure: quarantine-time, comparator: at-most, value: 30s }
  - { measure: false-accusations, comparator: equal, value: 0 }
  - { measure: leaders, comparator: equal, value: 1, comment: nobody leads beside another one }
  # What two leaders of a term do to the log differs from seed to seed.
  - { invariant: log-matching, verdict: open }
  - { invariant: committed-agreement, verdict: open }
  - { invariant: commit-monotone, verdict: open }
  - { invariant: leader-completeness, verdict: open }
  - { invariant: linearizability, verdict: open }
  - { invariant: acknowledged-writes, verdict: open }
