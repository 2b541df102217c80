name: promoted-minority
teaches: "two of five members are started as a new cluster by force: two leaders for good, acknowledged writes that the other side has not"
description: >
  A partition cuts two of five members off. The majority goes on; an operator who does not know that
  starts the two as a new cluster (etcd --force-new-cluster). Both acknowledge writes of the same
  keys, and go on doing so when the network has long healed.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

workloads:
  - name: config
    target: consensus
    open: { rate: 60/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 50, write: 50 }
    stop: 100s

timeline:
  - id: partition
    at: [20s, 30s]
    for: 30s
    fault: chaos network partition --nodes etcd-3,etcd-4
  - id: promotion
    at: 35s
    fault: chaos raft promote --nodes etcd-3,etcd-4 --force

expect:
  - invariant: linearizability
    verdict: violated
  - invariant: committed-agreement
    verdict: violated
  - measure: minority-writes-succeeded
    comparator: at-least
    value: 10
  - measure: split-brain-time
    comparator: at-least
    value: 60s
    comment: the network heals, the clusters do not
  # What two clusters of the same members do to the rest of Raft's promises differs from seed to seed.
  - { invariant: leader-completeness, verdict: open }
  - { invariant: one-leader-per-term, verdict: open }
  - { invariant: log-matching, verdict: open }
  - { invariant: commit-monotone, verdict: open }
