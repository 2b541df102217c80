name: truth-crisis
teaches: "under a 40% partition, clock skew, version skew and a Byzantine node, no data is lost, the etcd minority accepts no writes, and recovery takes at most 5 minutes"
description: >
  A partition, clock skew, version skew and a Byzantine node at once. Half of the store nodes
  restart with a release that hashes rows differently, 40% of all nodes are partitioned, 20% of the
  clocks jump five minutes ahead, and one store node answers 10% of peer reads with corrupted or
  stale values. The etcd majority must stay available, and its minority must accept no writes. Version
  beacons spread the release, a majority of store nodes quarantines the Byzantine node once they can
  communicate, and NTP steps the clocks back within five minutes. The cluster must recover within
  five minutes after the network heals.
start: 2026-11-01T09:00:00Z
duration: 8m

topology:
  regions: [eu-west, eu-central, us-east]
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: store, count: 7, version: v2.1.0 }
    - { role: client, count: 3 }

store:
  byzantine: { masking: 1 }
  keyspaces:
    - { name: carts, versioning: vector-clock, replicas: 3, writeQuorum: 2, readQuorum: 2 }
  beacons: { interval: 1s, fanout: 1, adoptWithin: 60s }
  versions:
    - { version: v2.1.0, rowHash: murmur3 }
    - { version: v2.2.0, rowHash: xxhash64 }

links:
  default:
    latency: { mean: 1ms, jitter: 200us, distribution: normal }
  betweenRegions:
    - { from: eu-west, to: eu-central, latency: { mean: 8ms, jitter: 1ms, distribution: normal } }
    - { from: eu-west, to: us-east, latency: { mean: 40ms, jitter: 3ms, distribution: normal } }
    - { from: eu-central, to: us-east, latency: { mean: 45ms, jitter: 3ms, distribution: normal } }

clocks:
  default:
    drift: 5ppm
    walk: { interval: 60s, step: 0.5ppm, bound: 20ppm }
    ntp: { minPoll: 16s, maxPoll: 16s }

workloads:
  - name: config
    target: consensus
    open: { rate: 40/s, sessions: 12 }
    keys: { count: 400 }
    mix: { linearizable: 30, serializable: 20, write: 40, compareAndSet: 10 }
    stop: 7m
  - name: carts
    target: store
    open: { rate: 40/s, sessions: 12 }
    keys: { keyspace: carts, count: 200, zipf: 0.8 }
    mix: { quorum: 60, write: 40 }
    requests: { retries: 1, backoff: 50ms }
    stop: 7m
  # Reads the carts after the faults end and merges remaining siblings.
  - name: audit
    target: store
    open: { rate: 40/s, sessions: 6 }
    keys: { keyspace: carts, count: 200 }
    mix: { quorum: 100 }
    requests: { retries: 1, backoff: 50ms }
    start: 7m

timeline:
  - id: partition
    at: [60s, 90s]
    for: 3m
    fault: chaos network partition --nodes 40% --require minority
  - id: versions
    at: [45s, 55s]
    fault: chaos deploy --version mixed --ratio 50:50
  - id: liar
    at: [60s, 90s]
    fault: chaos node lie --probability 0.1 --duration 5m
  - id: skew
    at: [60s, 120s]
    fault: chaos time jump --by +5m --nodes 20%

drill:
  exam: true
  beacons: false
  title: The truth crisis
  briefing: >
    You are on call for a five-member etcd cluster and a seven-node store of shopping carts, in three
    regions. The approved store release is v2.1.0. Several things will go wrong at once, and not all
    of them page. Type `wait` for the first page, and `runbook several-faults` for the checks. Claim
    each fault as soon as you find it, then repair what does not heal. Gold needs the first claim
    within 2 minutes of the page, and recovery within 10. This is an exam, so a hint fails it.
  debrief: >
    Four faults overlapped: mixed store versions, a store node that returned wrong values, a
    minority partition and clocks five minutes ahead. Each has its own signal, so check versions,
    quarantines, leaders and clock offsets separately. The partition healed, NTP stepped the clocks,
    and the peers quarantined the lying node. The mixed versions need a rollback.
  hints:
    - fault: partition
      where: "check the leader of each member: etcdctl endpoint status --cluster -w table"
      what: "some members have no leader because firewall rules partition the network"
    - fault: versions
      where: "list the running versions: SELECT DISTINCT node_id, app_version FROM node_heartbeats"
      what: "half of the store nodes run a different release"
    - fault: liar
      where: "check for quarantined store nodes: promql quarantined_node"
      what: "one store node returns values that no other replica has"
    - fault: skew
      where: "compare clock offsets: promql 'abs(node_ntp_offset_seconds) > 0.1'"
      what: "some clocks are five minutes ahead"

expect:
  - invariant: linearizability
    workload: config
  - invariant: acknowledged-writes
  - invariant: causality
    workload: carts
  - invariant: phantom-writes
    workload: carts
    comment: no corrupted value is returned, even for a write that only one replica has
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
  - measure: write-availability-majority
    comparator: at-least
    value: 95%
    workload: config
    comment: the majority degrades but stays available
  - alert: MemberWithoutLeader
    comment: the partition is detected
  - alert: ClockSkewHigh
  - measure: clock-skew
    comparator: at-most
    value: 1s
    comment: the clocks are synchronized at the end
  - alert: ByzantineNode
  - measure: versions
    comparator: at-least
    value: 2
    edge: any
  - measure: recovery-time
    comparator: at-most
    value: 5m
  - measure: conflicts-resolved
    comparator: at-least
    value: 99%
    comment: conflicts resolve without operator action
  - measure: leaders
    comparator: equal
    value: 1
    comment: one leader at the end
  - measure: versions
    comparator: equal
    value: 1
    comment: version beacons have upgraded every store node
  - measure: quarantined-nodes
    comparator: equal
    value: 1
  - measure: false-accusations
    comparator: equal
    value: 0
