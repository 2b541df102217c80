name: double-vote
teaches: "one of four members votes twice in a term: no second leader comes of it, the losing candidate has the proof, the group removes the liar within 30 s"
description: >
  A member of the consensus group votes for two candidates in one term, nine times of ten that it
  could. Members do not ask before they campaign (pre-vote is off), links are slow, and the leader
  crashes again and again, so that candidacies collide. When an election is over the losers tell who
  voted for them; whoever sees one voter with two candidates of a term has proof, shows it to all, and
  the leader has the liar removed by a change of members, which is committed as every other entry.
  Four members bear the loss of no more of them than three do, but two majorities of four have two in
  common, and one liar elects no second leader.
start: 2026-11-01T09:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 4, version: 3.4.23 }
    - { role: client, count: 2 }

consensus: { preVote: false, voteEvidence: true }

links:
  # A request for votes takes longer than a tick, so that others campaign before it has arrived.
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
