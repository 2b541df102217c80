name: shop
description: A shop with all four systems, and a short fault in each layer.
duration: 20s

topology:
  regions: [eu-west]
  nodes:
    - { role: etcd, count: 3 }
    - { role: store, count: 3 }
    - { role: mysql, count: 2 }
    - { role: service, service: gateway }
    - { role: service, service: orders }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: carts, versioning: vector-clock, replicas: 3, writeQuorum: 2, readQuorum: 2 }

services:
  graph:
    - { name: gateway, concurrency: 50 }
    - { name: orders, stateful: true }
  edges:
    - { from: gateway, to: orders, timeout: 1s }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s, sessions: 4 }
    mix: { linearizable: 50, write: 50 }
  - name: carts
    target: store
    open: { rate: 10/s, sessions: 4 }
    keys: { keyspace: carts, count: 20, zipf: 0.8 }
    mix: { quorum: 60, write: 40 }
  - name: catalog
    target: replicas
    open: { rate: 10/s, sessions: 4 }
    mix: { one: 80, write: 20 }
  - name: checkout
    target: services
    open: { rate: 10/s, sessions: 4 }
    mix: { read: 80, write: 20 }

timeline:
  - { id: delay, at: 4s, for: 2s, fault: chaos network delay --latency 20ms }
  - { id: jump, at: 6s, fault: chaos time jump --by +1s --nodes store-1 }
  - { id: lag, at: 8s, for: 2s, fault: chaos throttle replication --latency 1s --replicas 1 }
  - { id: slow, at: 10s, for: 2s, fault: chaos service slow --service orders --factor 2 }

expect:
  - { invariant: linearizability, workload: config }
  - { measure: request-success, comparator: at-least, value: 90% }
  - { measure: minority-writes-succeeded, comparator: equal, value: 0 }
  - { metric: max(etcd_server_has_leader), comparator: equal, value: 1 }
