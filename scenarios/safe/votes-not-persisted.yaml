name: votes-not-persisted-safe
teaches: "members that persist their votes never elect two leaders in a term"
description: >
  Persisted votes prevent two leaders in one term. The crashes are the same as in
  unsafe/votes-not-persisted, but members write each vote to disk before sending it.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 1 }

links:
  # The latency leaves a window between a vote and the new leader's first entry.
  default: { latency: { mean: 150ms, jitter: 20ms } }
  clients: { latency: 5ms }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s }
    keys: { count: 10 }
    mix: { linearizable: 50, write: 50 }
    requests: { timeout: 3s }
    stop: 100s

timeline:
  - at: [8s, 9s]
    every: 10s
    until: 95s
    fault: >
      chaos node crash --nodes leader --duration 3s && sleep 1600ms &&
      chaos node crash --nodes all/role:etcd --duration 200ms

expect:
  - { measure: leader-changes, comparator: at-least, value: 1, comment: the crashes cause elections }
  - invariant: one-leader-per-term
  - invariant: linearizability
  - invariant: acknowledged-writes
