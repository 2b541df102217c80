name: split-brain-drill
teaches: "two clusters acknowledge writes: whoever follows the split-brain runbook loses nothing"
description: >
  The split-brain runbook, for people to follow. A cable breaks, and somebody on the far coast takes
  the two members there for all that is left. Two clusters lead and acknowledge writes, after the
  cable is mended too. Nothing ends that but the runbook: freeze, promote the majority, replay the
  minority's WAL, take its members in again, resume.
start: 2026-11-01T09:00:00Z
duration: 12m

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
    at: [28s, 34s]
    for: 60s
    fault: chaos network partition --nodes etcd-3,etcd-4,client-1 --clients
  - id: mistake
    at: 50s
    fault: chaos raft promote --nodes etcd-3,etcd-4 --force

drill:
  hints:
    - where: "ask every member who leads: etcdctl endpoint status --cluster -w table"
      what: "two members are a cluster of their own, and both sides take writes"

expect:
  - measure: leaders-at-once
    comparator: equal
    value: 2
    start: 2m
    comment: it does not go away by itself
  - { invariant: committed-agreement, verdict: violated }
  # What is lost while nobody does anything differs from seed to seed.
  - { invariant: linearizability, verdict: open }
  - { invariant: acknowledged-writes, verdict: open }
  - { invariant: leader-completeness, verdict: open }
  - { invariant: one-leader-per-term, verdict: open }
  - { invariant: log-matching, verdict: open }
  - { invariant: commit-monotone, verdict: open }
