name: honest-voters
teaches: "members that crash, lose power, freeze or are slow while candidacies collide are accused of no second vote"
description: >
  Nobody lies. Members look for second votes as in double-vote, while leaders crash, the power fails
  in the middle of elections, members freeze and come back with answers of earlier terms, and links
  lose and delay what they carry. Votes are on disk before they are given, so nobody votes twice, and
  nobody is accused of it.
start: 2026-11-01T09:00:00Z
duration: 1m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 1 }

consensus: { preVote: false, voteEvidence: true }

links:
  # A request for votes takes longer than a tick, so that others campaign before it has arrived.
  default: { latency: { mean: 150ms, jitter: 60ms } }
  clients: { latency: 5ms }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s }
    keys: { count: 10 }
    mix: { linearizable: 50, write: 50 }
    requests: { timeout: 3s }
    stop: 50s

timeline:
  - at: [5s, 7s]
    every: 7s
    until: 45s
    fault: >
      chaos node crash --nodes leader --duration 2s && sleep 1200ms &&
      chaos node crash --kind power --nodes 2/role:etcd --duration 150ms
  - at: [8s, 12s]
    every: 9s
    until: 45s
    fault: chaos node pause --nodes 1/role:etcd --duration 3s
  - at: 10s
    for: 30s
    fault: chaos network loss --probability 3% --nodes all/role:etcd
  - at: 15s
    for: 20s
    fault: chaos node slow --factor 200 --nodes 1/role:etcd

expect:
  - measure: byzantine-accusations
    comparator: equal
    value: 0
    comment: whoever is late or forgetful is no liar
  - { measure: quarantined-nodes, comparator: equal, value: 0 }
  - { measure: elections, comparator: at-least, value: 5 }
  - invariant: one-leader-per-term
  - invariant: linearizability
  - invariant: acknowledged-writes
