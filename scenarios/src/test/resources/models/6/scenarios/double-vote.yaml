name: double-vote
teaches: "in a four-member cluster, a double vote elects no second leader, and the Byzantine member is removed within 30 s of its detection"
description: >
  A Byzantine etcd member votes twice in a term and is removed. It double-votes at 90% of its
  opportunities. Pre-vote is off, links are slow and the leader crashes repeatedly, so elections are
  contested. Losing candidates publish their voters. A member that sees two votes from one voter in
  a term broadcasts the evidence, and the leader removes that voter by a committed membership
  change. Four members tolerate no more crashes than three, but any two majorities share two
  members, so one Byzantine member cannot elect a second leader.
start: 2026-11-01T09:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 4, version: 3.4.23 }
    - { role: client, count: 2 }

consensus: { preVote: false, voteEvidence: true }

links:
  # A vote request takes longer than a tick, so other members campaign before it arrives.
  default: { latency: { mean: 150ms, jitter: 20ms } }
  clients: { latency: 5ms }

workloads:
  - name: config
    target: consensus
    open: { rate: 20/s, sessions: 10 }
    keys: { count: 20 }
    mix: { linearizable: 50, write: 50 }
    requests: { timeout: 3s }
    stop: 160s

timeline:
  - id: liar
    at: 5s
    fault: chaos node lie --what vote --probability 0.9 --nodes 1/role:etcd
  - at: [8s, 10s]
    every: 8s
    until: 140s
    fault: chaos node crash --kind kill --nodes leader --duration 500ms

expect:
  - { measure: quarantined-nodes, comparator: equal, value: 1 }
  - { measure: quarantine-time, comparator: at-most, value: 30s }
  - { measure: false-accusations, comparator: equal, value: 0 }
  - invariant: one-leader-per-term
    comment: majorities of four have two members in common
  - invariant: log-matching
  - invariant: linearizability
  - invariant: acknowledged-writes
