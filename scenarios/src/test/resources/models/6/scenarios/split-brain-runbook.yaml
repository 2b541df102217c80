name: split-brain-runbook
teaches: "split-brain recovery without data loss: freeze writes, promote the majority, replay the minority's WAL, rejoin, resume"
description: >
  Operators recover from etcd split brain without losing writes. During a partition, an operator
  force-promotes the two members in us-east. Two clusters now acknowledge writes, and they ignore
  each other even after the network heals. Operators freeze writes, identify and promote the
  majority (which stops the other side), replay the minority's diverged WAL entries, rejoin its
  members with the leader's data, and resume writes. Each region has its own keys, so all minority
  writes replay without conflict. The travellers workload uses both regions; it starts during the
  freeze and so sees consistent data.
start: 2026-11-01T09:00:00Z
duration: 4m

topology:
  regions: [eu-west, us-east]
  nodes:
    - { role: etcd, count: 3, version: 3.4.23, regions: [eu-west] }
    - { role: etcd, count: 2, version: 3.4.23, regions: [us-east] }
    - { role: client, count: 1, regions: [eu-west] }
    - { role: client, count: 1, regions: [us-east] }

links:
  betweenRegions:
    - { from: eu-west, to: us-east, latency: 40ms }

workloads:
  - name: west
    target: consensus
    region: eu-west
    open: { rate: 20/s, sessions: 12 }
    keys: { prefix: west-, count: 50 }
    mix: { linearizable: 40, write: 60 }
    route: nearest-region
    stop: 200s
  # Starts during the partition, so none of its requests is in flight when the link fails.
  - name: east
    target: consensus
    region: us-east
    open: { rate: 20/s, sessions: 12 }
    keys: { prefix: east-, count: 50 }
    mix: { linearizable: 40, write: 60 }
    route: nearest-region
    start: 40s
    stop: 105s
  # Requests rotate over all members. Without the freeze, they would write to both clusters.
  - name: travellers
    target: consensus
    open: { rate: 20/s, sessions: 12 }
    keys: { prefix: traveller-, count: 50 }
    mix: { linearizable: 40, write: 60 }
    start: 110s
    stop: 200s
  # Reads the keys written in us-east after recovery.
  - name: audit
    target: consensus
    region: us-east
    open: { rate: 20/s, sessions: 12 }
    keys: { prefix: east-, count: 50 }
    mix: { linearizable: 100 }
    route: nearest-region
    start: 165s
    stop: 200s

timeline:
  - id: partition
    at: 30s
    for: 60s
    fault: chaos network partition --nodes etcd-3,etcd-4,client-1 --clients
  - id: refused
    at: 45s
    fault: chaos raft promote --nodes etcd-3,etcd-4
  - id: mistake
    at: 50s
    fault: chaos raft promote --nodes etcd-3,etcd-4 --force
  - id: freeze
    at: 110s
    fault: chaos writes freeze --of consensus
  - id: promote
    at: 115s
    fault: chaos raft promote --nodes etcd-0,etcd-1,etcd-2
  - id: replay
    at: 120s
    fault: chaos raft replay-wal --node etcd-3
  - id: rejoin
    at: 150s
    fault: chaos raft rejoin --nodes etcd-3,etcd-4
  - id: resume
    at: 160s
    fault: chaos writes resume --of consensus

expect:
  - { measure: fork-length, comparator: at-least, value: 100, comment: both sides kept writing }
  - event: fault-refused
    comparator: equal
    value: 1
    comment: two of five members are not a quorum
  - invariant: committed-agreement
    verdict: violated
    comment: two clusters have each committed entries at the same indexes
  - measure: leaders-at-once
    comparator: equal
    value: 2
    end: 110s
  - measure: minority-writes-succeeded
    comparator: at-least
    value: 100
    end: 90s
    comment: the minority acknowledges writes
  - measure: leaders-at-once
    comparator: equal
    value: 2
    start: 95s
    end: 110s
    comment: split brain persists after the network heals
  - measure: writes-frozen
    comparator: at-least
    value: 100
    start: 110s
    end: 160s
  - measure: leaders
    comparator: equal
    value: 1
    start: 116s
    continuous: true
    comment: promoting the majority has stopped the other side
  - event: act-done
    comparator: equal
    value: 4
  - measure: write-availability
    comparator: at-least
    value: 99%
    start: 161s
    comment: writes are resumed
  - measure: nodes-up
    comparator: equal
    value: 5
  - invariant: linearizability
    comment: the freeze kept clients from writing to one cluster and reading from the other
  - invariant: acknowledged-writes
    comment: the minority's acknowledged writes were replayed
  # With two clusters, the remaining Raft invariants depend on the seed.
  - { invariant: leader-completeness, verdict: open }
  - { invariant: one-leader-per-term, verdict: open }
  - { invariant: log-matching, verdict: open }
  - { invariant: commit-monotone, verdict: open }
