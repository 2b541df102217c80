name: split-brain-drill
teaches: two clusters acknowledge writes; the split-brain runbook recovers without data loss
description: >
  An etcd cluster splits in two, and both sides accept writes. The link between two regions fails,
  and an operator in us-east forces the two members there to form a new cluster. Both clusters
  acknowledge writes, even after the partition heals. To recover, freeze writes, copy the
  minority's keys to the majority, replace its members and resume writes.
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
  # Starts during the partition, so none of its requests are in flight when the link fails.
  - name: east
    target: consensus
    region: us-east
    open: { rate: 20/s, sessions: 12 }
    keys: { prefix: east-, count: 50 }
    mix: { linearizable: 40, write: 60 }
    route: nearest-region
    start: 40s
    stop: 105s
  # Reads back the us-east writes after recovery.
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
  debrief: >
    During a partition, an operator forced the minority to form a new cluster, so both sides
    acknowledged writes. The end of the partition does not merge them. Freeze writes, keep the
    majority, copy the minority's keys, replace its members and resume writes.
  hints:
    - where: "compare leader status across members: etcdctl endpoint status --cluster -w table"
      what: two members have formed a separate cluster, and both sides accept writes

expect:
  - { event: connection-lost, start: 28s, end: 49s, comment: the partition takes effect }
  - measure: leaders-at-once
    comparator: equal
    value: 2
    start: 2m
    comment: the system does not recover without operator action
  - { invariant: committed-agreement, verdict: violated }
  # Without operator action, the violations depend on the seed.
  - { invariant: linearizability, verdict: open }
  - { invariant: acknowledged-writes, verdict: open }
  - { invariant: leader-completeness, verdict: open }
  - { invariant: one-leader-per-term, verdict: open }
  - { invariant: log-matching, verdict: open }
  - { invariant: commit-monotone, verdict: open }
