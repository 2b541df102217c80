name: truth-crisis
teaches: "40 % of the nodes cut off, 20 % five minutes ahead, two versions, one liar, all at once: nothing is lost, the minority does not write, well again within 5 minutes"
description: >
  The big drill, four faults at once. Half of the stores are restarted with a release that makes its
  hash trees in another way; a partition cuts 40 % of all nodes off; 20 % of them live five minutes
  in the future; and one store gives a tenth of its peers' reads another value, or an old one as
  new. The majority must go on, the minority must not write. Beacons bring the release to everybody
  whom they reach, a majority of the stores puts the liar into quarantine once enough of them can
  talk to each other, time daemons set the clocks back when five minutes have proved them wrong, and
  all must be well again within five minutes after the network has healed.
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
  # Reads every cart once all is over, and merges what it still finds side by side.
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
  hints:
    - fault: partition
      where: "ask every member who leads: etcdctl endpoint status --cluster -w table"
      what: "some members lack a leader, because the network is cut in two"
    - fault: versions
      where: "count what runs: SELECT DISTINCT node_id, app_version FROM node_heartbeats"
      what: "half of the stores run another release"
    - fault: liar
      where: "ask the stores whom they no longer trust: promql quarantined_node"
      what: "one store answers what no other one holds"
    - fault: skew
      where: "compare the clocks: promql 'abs(node_ntp_offset_seconds) > 0.1'"
      what: "some clocks live five minutes in the future"

expect:
  - invariant: linearizability
    workload: config
  - invariant: acknowledged-writes
  - invariant: causality
    workload: carts
  - invariant: phantom-writes
    workload: carts
    comment: not even a lie about a write that no other answer holds is believed
  - measure: minority-writes-succeeded
    comparator: equal
    value: 0
  - measure: write-availability-majority
    comparator: at-least
    value: 95%
    workload: config
    comment: degradation and not failure
  - alert: MemberWithoutLeader
    comment: the partition is noticed
  - alert: ClockSkewHigh
  - measure: clock-skew
    comparator: at-most
    value: 1s
    comment: the clocks are right again at the end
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
    comment: conflicts go away without anybody's help
  - measure: leaders
    comparator: equal
    value: 1
    comment: one leader at the end
  - measure: versions
    comparator: equal
    value: 1
    comment: beacons have brought the release to all
  - measure: quarantined-nodes
    comparator: equal
    value: 1
  - measure: false-accusations
    comparator: equal
    value: 0
