name: consistency-lag
teaches: "overloaded read replicas lag; adding a third replica removes the lag"
description: >
  Read overload causes replication lag until a replica is added. Read traffic grows by 80%, beyond
  the capacity of two replicas. Replicated transactions wait in the same queue, p99 consistency lag
  exceeds five seconds, and ConsistencyLagHigh fires. Operators add a third replica, which first
  catches up from the primary's binary log. The load stays high.
duration: 3m

topology:
  nodes:
    - { role: mysql, count: 4, version: 8.0.36 }
    - { role: client, count: 2 }

nodes:
  default: { service: 5ms, queue: 4000 }

workloads:
  - name: orders
    target: replicas
    open: { rate: 20/s, sessions: 50 }
    keys: { count: 500 }
    mix: { write: 1 }
    stop: 170s
  - name: browsing
    target: replicas
    open: { rate: 240/s, sessions: 500 }
    keys: { count: 500 }
    mix: { one: 1 }
    requests: { timeout: 20s, retries: 0 }
    stop: 170s

timeline:
  - id: not-yet
    at: 3s
    fault: chaos replication remove-replica --nodes mysql-3
    comment: keep this server as a spare
  - id: more-reads
    at: 30s
    for: 140s
    fault: chaos workload --name browsing --factor 1.8
  - id: scale
    at: 70s
    fault: chaos replication add-replica --node mysql-3

expect:
  - alert: ConsistencyLagHigh
  - { measure: replica-lag-p99, comparator: at-most, value: 500ms, start: 8s, end: 30s }
  - measure: replica-lag-p99
    comparator: at-least
    value: 5s
    start: 60s
    end: 69s
    comment: the paging threshold
  - measure: replica-lag-p99
    comparator: at-most
    value: 1s
    start: 130s
    end: 170s
  - { measure: read-availability, comparator: at-least, value: 99%, start: 130s, end: 165s }
  - { measure: diverged-replicas, comparator: equal, value: 0 }
