name: double-vote-undetected
teaches: "one of five members votes twice in a term and nobody compares votes, as in every etcd: some seed has two leaders in a term"
description: >
  The liar of double-vote among five members that take every vote for an honest one, as etcd does. Two
  majorities of five may have no more than one member in common. If that one votes for both
  candidates there are two leaders in a term, neither of which notices the other: in its own term a
  leader takes no notice of another one's messages.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 1 }

consensus: { preVote: false }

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
  - { measure: byzantine-accusations, comparator: equal, value: 0 }
  - { measure: quarantined-nodes, comparator: equal, value: 0 }
  # What two leaders of a term do to the log differs from seed to seed.
  - { invariant: log-matching, verdict: open }
  - { invariant: committed-agreement, verdict: open }
  - { invariant: commit-monotone, verdict: open }
  - { invariant: leader-completeness, verdict: open }
  - { invariant: linearizability, verdict: open }
  - { invariant: acknowledged-writes, verdict: open }
