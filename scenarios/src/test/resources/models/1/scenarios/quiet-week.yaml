name: quiet-week
teaches: "a week in which nothing goes wrong: whatever raises an alarm here raises a false one"
description: >
  A calm week of everything at once: consensus, a quorum store, read replicas, services, clocks that
  drift as clocks do and are disciplined by NTP, links that now and then lose a packet. Load is low
  so that a week is lived through in seconds. Nothing is broken, nothing may be found broken, and
  every criterion of success is met: a rule that fires here would have woken somebody for nothing.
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

# Members far apart are set like this (etcd's tuning guide): a week has fewer heartbeats then.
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
    start: 2m # with such timeouts the first election takes its time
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
