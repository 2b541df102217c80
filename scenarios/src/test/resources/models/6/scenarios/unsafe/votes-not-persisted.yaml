name: votes-not-persisted
teaches: "members that lose their votes in a crash elect two leaders in a term in some seeds"
description: >
  Votes kept only in memory allow two leaders in one term. The leader crashes and a new one is
  elected. All members crash before its first entry arrives. They restart without their votes and
  elect a second leader in the same term.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 1 }

consensus:
  unsafe: { votesNotPersisted: true }

links:
  # The latency leaves a window between a vote and the new leader's first entry.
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
  # The effect of two leaders on the log depends on the seed.
  - { invariant: log-matching, verdict: open }
  - { invariant: committed-agreement, verdict: open }
  - { invariant: commit-monotone, verdict: open }
  - { invariant: leader-completeness, verdict: open }
  - { invariant: linearizability, verdict: open }
  - { invariant: acknowledged-writes, verdict: open }
