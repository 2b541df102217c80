name: replica-lag-injection-safe
teaches: "sessions that wait for their replication position read their own writes despite lag"
description: >
  Waiting for a GTID preserves read-your-writes on lagging replicas. The lag is the same as in
  replica-lag-injection. Each read carries the session's position, and the replica waits to reach it
  (WAIT_FOR_EXECUTED_GTID_SET). A read after a write can take up to ten seconds.
start: 2026-11-01T09:00:00Z
duration: 150s

topology:
  regions: [us-east, us-west, eu-west]
  nodes:
    - { role: mysql, count: 4, regions: [us-east, us-east, us-west, eu-west], version: 8.0.36 }
    - { role: client, count: 3, regions: [us-east, us-west, eu-west] }

links:
  default: { latency: 500us }
  betweenRegions:
    - { from: us-east, to: us-west, latency: { mean: 35ms, jitter: 2ms, distribution: normal } }
    - { from: us-east, to: eu-west, latency: { mean: 40ms, jitter: 2ms, distribution: normal } }
    - { from: us-west, to: eu-west, latency: { mean: 70ms, jitter: 3ms, distribution: normal } }

# Each read that waits for the replica holds a connection.
replication: { server: { maxConnections: 500 } }

workloads:
  - name: profiles
    target: replicas
    open: { rate: 100/s, sessions: 30 }
    keys: { count: 100 }
    mix: { one: 80, write: 20 }
    route: nearest-region
    waitForPosition: true
    requests: { timeout: 15s }
    stop: 140s

timeline:
  - at: [30s, 35s]
    for: 60s
    fault: chaos throttle replication --latency 10s --replicas 2

expect:
  - invariant: read-your-writes
  - invariant: monotonic-reads
  - invariant: acknowledged-writes
  - measure: replica-lag-max
    comparator: at-least
    value: 9500ms
    start: 30s
    end: 100s
    comment: the same lag as in replica-lag-injection
  - measure: read-p99
    comparator: at-least
    value: 5s
    start: 40s
    end: 90s
    comment: consistency costs read latency
  - measure: read-p99
    comparator: at-most
    value: 200ms
    end: 30s
  - measure: read-availability
    comparator: at-least
    value: 99%
