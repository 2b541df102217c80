name: quiet-week
teaches: "any alert that fires during a week without faults is a false positive"
description: >
  A week without faults, for measuring false positives. It runs etcd, a quorum store, read replicas
  and services under a light load, so that the run is fast. All invariants hold and all success
  criteria are met. Any alert that fires is a false positive.
start: 2026-11-02T00:00:00Z
duration: 7d

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.4.23 }
    - { role: store, count: 3, version: 2.1.0 }
    - { role: mysql, count: 2, version: 8.0.36 }
    - { role: service, service: api-gw }
    - { role: service, service: database }
    - { role: client }

# Timeouts for distant members (see etcd's tuning guide) reduce the heartbeats to simulate.
consensus: { tick: 5s, heartbeat: 5s, election: 50s }

store:
  keyspaces:
    - { name: carts, versioning: hlc }

replication: { heartbeat: 1m, netTimeout: 2m }

services:
  graph:
    - { name: api-gw }
    - { name: database, stateful: true, work: 5ms }
  edges:
    - { from: api-gw, to: database, timeout: 1s }

workloads:
  - name: config
    target: consensus
    start: 2m # the long timeouts delay the first election
    open: { rate: 0.01/s }
    keys: { count: 20 }
    mix: { linearizable: 50, write: 50 }
  - name: carts
    target: store
    open: { rate: 0.01/s }
    keys: { keyspace: carts, count: 50 }
    mix: { quorum: 50, write: 50 }
  - name: orders
    target: replicas
    open: { rate: 0.01/s }
    keys: { count: 50 }
    mix: { one: 50, write: 50 }
  - name: shop
    target: services
    open: { rate: 0.01/s }
    mix: { read: 50, write: 50 }

drill: {}

expect:
  - { measure: failed-time, comparator: equal, value: 0s }
  - { measure: write-availability, comparator: equal, value: 100% }
  - { measure: read-availability, comparator: equal, value: 100% }
  - { measure: request-success, comparator: equal, value: 100% }
  - { measure: leader-changes, comparator: equal, value: 0 }
  - { measure: leaders, comparator: at-most, value: 1, continuous: true }
  - { measure: clock-skew, comparator: at-most, value: 100ms, continuous: true }
  - { measure: uncertainty-broken, comparator: equal, value: 0 }
  - { measure: replica-lag-max, comparator: at-most, value: 3s }
  - { measure: unresolved-conflicts, comparator: equal, value: 0 }
  - { measure: duplicate-effects, comparator: equal, value: 0 }
  - { measure: transactions-lost, comparator: equal, value: 0 }
  - { invariant: linearizability, workload: config }
  - { invariant: acknowledged-writes }
  - { invariant: phantom-writes }
  - { invariant: duplicate-writes }
