name: partition-tolerance
teaches: "chaos menu 1: two of five nodes are cut off for a minute: the minority goes read-only"
description: >
  The first line of the chaos menu. Two of five nodes are cut off for a minute: what is left of the
  cluster goes on, the two answer stale reads and nothing else.
start: 2026-11-01T09:00:00Z
duration: 150s

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

links:
  default: { latency: { mean: 1ms, jitter: 200us, distribution: normal } }

workloads:
  - name: config
    target: consensus
    open: { rate: 100/s, sessions: 20 }
    keys: { count: 500 }
    mix: { linearizable: 25, serializable: 35, write: 40 }
    stop: 130s

timeline:
  - at: [20s, 30s]
    fault: chaos network partition --duration 60s --nodes 40%

drill:
  hints:
    - where: "ask every member who leads: etcdctl endpoint status --cluster -w table"
      what: "some members lack a leader, because they are cut off"

expect:
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
    comment: the minority does not write
  - measure: minority-read-availability
    comparator: at-least
    value: 99%
    comment: it goes on answering serializable reads
  - measure: write-availability-majority
    comparator: at-least
    value: 85%
    comment: an election at the cut and one at the heal cost seconds, no more
  - measure: recovery-time
    comparator: at-most
    value: 30s
  - alert: MemberWithoutLeader
    start: 20s
  - metric: sum(up{job="etcd"})
    comparator: equal
    value: 5
    start: 20s
    continuous: true
    comment: monitoring has its own network, so that up tells nobody of the partition
  - invariant: linearizability
  - invariant: acknowledged-writes
