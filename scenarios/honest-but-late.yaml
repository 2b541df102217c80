name: honest-but-late
teaches: "slow, paused, partitioned or clock-skewed store nodes are not mistaken for Byzantine nodes"
description: >
  Ordinary faults cause no false positives in Byzantine detection. Store nodes are slowed, paused,
  partitioned and crashed, links drop and duplicate packets, and clocks jump by minutes. Replicas
  become stale, responses arrive late and versions tie, but no node is accused.
duration: 60s

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: carts, versioning: vector-clock, replicas: 3, writeQuorum: 2, readQuorum: 2 }
    - { name: stock, versioning: last-write-wins, replicas: 3, writeQuorum: 2, readQuorum: 2 }
    - { name: tags, versioning: hlc, replicas: 3, writeQuorum: 1, readQuorum: 1, sloppyQuorum: true }

workloads:
  - name: carts
    target: store
    open: { rate: 20/s, sessions: 12 }
    keys: { keyspace: carts, count: 30 }
    mix: { quorum: 50, write: 50 }
    requests: { timeout: 3s, retries: 1, backoff: 50ms }
    stop: 55s
  - name: stock
    target: store
    open: { rate: 20/s, sessions: 12 }
    keys: { keyspace: stock, count: 30 }
    mix: { quorum: 50, write: 50 }
    requests: { timeout: 3s, retries: 1, backoff: 50ms }
    stop: 55s
  - name: tags
    target: store
    open: { rate: 20/s, sessions: 12 }
    keys: { keyspace: tags, count: 30 }
    mix: { quorum: 50, write: 50 }
    requests: { timeout: 3s, retries: 1, backoff: 50ms }
    stop: 55s

timeline:
  - at: [4s, 12s]
    fault: chaos time jump --by -3m --nodes 1
  - at: [4s, 12s]
    fault: chaos time jump --by +5m --nodes 1
  - at: [8s, 45s]
    for: 8s
    fault: chaos node slow --factor 50 --nodes 1
  - at: [8s, 45s]
    for: 8s
    fault: chaos node pause --nodes 1
  - at: [8s, 40s]
    for: 8s
    fault: chaos network partition --nodes 40%
  - at: [8s, 40s]
    for: 8s
    fault: chaos network partition --nodes 1 --direction inbound
  - at: [8s, 45s]
    for: 8s
    fault: chaos network loss --probability 10% --nodes 40%
  - at: [8s, 45s]
    for: 8s
    fault: chaos network duplicate --probability 10% --nodes 40%
  - at: [8s, 45s]
    for: 5s
    fault: chaos node crash --kind power --nodes 1
  - at: [8s, 45s]
    for: 5s
    fault: chaos node disk --fault full --nodes 1

expect:
  - { event: connection-lost, comment: the faults take effect }
  - { event: contradiction-found, comparator: equal, value: 0 }
  - { measure: byzantine-accusations, comparator: equal, value: 0 }
  - { measure: quarantined-nodes, comparator: equal, value: 0 }
  - { invariant: acknowledged-writes, verdict: open, comment: clocks jump under last-write-wins }
