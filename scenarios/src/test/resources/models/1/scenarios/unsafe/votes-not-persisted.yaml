name: votes-not-persisted
teaches: "nodes forget at a crash for whom they voted: some seed has two leaders in a term"
description: >
  Nodes keep their votes in memory. The leader dies, a new one is elected, and before its first
  entry has reached anybody the power fails. When it is back nobody remembers the vote, and the
  same term gets a second leader.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 1 }

consensus:
  unsafe: { votesNotPersisted: true }

links:
  # Far enough apart that a vote is old before the first entry of its leader arrives.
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
  - at: [8s, 9s]
    every: 10s
    until: 95s
    fault: >
      chaos node crash --nodes leader --duration 3s && sleep 1600ms &&
      chaos node crash --nodes all/role:etcd --duration 200ms

expect:
  - invariant: one-leader-per-term
    verdict: violated
    in: some-seed
    comment: a node voted twice in a term
  # What two leaders of a term do to the log differs from seed to seed.
  - { invariant: log-matching, verdict: open }
  - { invariant: committed-agreement, verdict: open }
  - { invariant: commit-monotone, verdict: open }
  - { invariant: leader-completeness, verdict: open }
  - { invariant: linearizability, verdict: open }
  - { invariant: acknowledged-writes, verdict: open }
