name: honest-voters
teaches: "crashed, paused or slow members are not accused of double voting in contested elections"
description: >
  Ordinary faults cause no false positives in double-vote detection. Members compare votes as in
  double-vote while leaders crash, power fails during elections, paused members send responses from
  old terms, and links drop and delay packets. Votes are persisted before they are sent, so no
  member votes twice or is accused.
start: 2026-11-01T09:00:00Z
duration: 1m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 1 }

consensus: { preVote: false, voteEvidence: true }

links:
  # A vote request takes longer than a tick, so other members campaign before it arrives.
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
    comment: slow or restarted members are not Byzantine
  - { measure: quarantined-nodes, comparator: equal, value: 0 }
  - { measure: elections, comparator: at-least, value: 5 }
  - invariant: one-leader-per-term
  - invariant: linearizability
  - invariant: acknowledged-writes
