name: partition-tolerance
teaches: "when two of five members are partitioned, the minority serves only serializable reads"
description: >
  Two of five etcd members are partitioned for a minute. The majority stays available; the minority
  serves only serializable (possibly stale) reads.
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
  detection: true
  debrief: >
    Two of five members were partitioned for a minute. The majority kept its quorum, and only
    requests to the minority failed. A restart does not help, and restarting a majority member loses
    the quorum.
  hints:
    - where: "check the leader of each member: etcdctl endpoint status --cluster -w table"
      what: "some members have no leader because they are partitioned"

expect:
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
    comment: the minority accepts no writes
  - measure: minority-read-availability
    comparator: at-least
    value: 99%
    comment: the minority still serves serializable reads
  - measure: write-availability-majority
    comparator: at-least
    value: 85%
    comment: elections at the start and end of the partition take only seconds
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
    comment: monitoring uses a separate network, so the up metric does not show the partition
  - invariant: linearizability
  - invariant: acknowledged-writes
