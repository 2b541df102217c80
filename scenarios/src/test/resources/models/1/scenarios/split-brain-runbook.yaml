name: split-brain-runbook
teaches: "the split-brain runbook: two clusters acknowledge writes; freeze, promote the majority, replay the minority's WAL, rejoin, resume: nothing acknowledged is lost"
description: >
  A cable breaks, and somebody on the far coast takes the two members there for all that is left:
  etcd refuses, --force does not. Two clusters now lead and acknowledge writes, after the cable is
  mended too, for each ignores the other. The runbook: freeze all writes, find out who has a quorum,
  promote that side (the other is stopped), ask again for what the other side's WAL holds and the
  log contradicts, take its members in with the leader's data, resume. Each coast has keys of its
  own, so that no write of the minority meets one of the majority and all of them come back.
  Travellers ask both coasts about the same keys: they come when writes are frozen, and so find one
  truth.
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
  # The far coast opens while it is cut off: nothing of it is under way when the cable breaks.
  - name: east
    target: consensus
    region: us-east
    open: { rate: 20/s, sessions: 12 }
    keys: { prefix: east-, count: 50 }
    mix: { linearizable: 40, write: 60 }
    route: nearest-region
    start: 40s
    stop: 105s
  # Each request goes to another member, of either coast: without the freeze, to either cluster.
  - name: travellers
    target: consensus
    open: { rate: 20/s, sessions: 12 }
    keys: { prefix: traveller-, count: 50 }
    mix: { linearizable: 40, write: 60 }
    start: 110s
    stop: 200s
  # Reads what the far coast wrote, once all is over.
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
  - { measure: fork-length, comparator: at-least, value: 100, comment: each side wrote on }
  - event: fault-refused
    comparator: equal
    value: 1
    comment: etcd does not take two of five for a cluster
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
    comment: the far coast is told that its writes are safe
  - measure: leaders-at-once
    comparator: equal
    value: 2
    start: 95s
    end: 110s
    comment: mending the cable mends nothing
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
    comment: no traveller was let write to one cluster and read from the other
  - invariant: acknowledged-writes
    comment: what the far coast was told to be safe has come back
  # What two clusters of the same members do to the rest of Raft's promises differs from seed to seed.
  - { invariant: leader-completeness, verdict: open }
  - { invariant: one-leader-per-term, verdict: open }
  - { invariant: log-matching, verdict: open }
  - { invariant: commit-monotone, verdict: open }
