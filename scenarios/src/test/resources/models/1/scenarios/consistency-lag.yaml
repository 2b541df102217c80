name: consistency-lag
teaches: "two replicas have more reads than they can answer, and what they should apply waits behind them: a third one takes the load and the lag with it"
description: >
  An alert of the truth-health page: the 99th percentile of the consistency lag is above five
  seconds, and the remedy beside it is to scale read replicas. Reads grow by four fifths, to more than two
  replicas can answer; transactions from the primary wait in the same queue, and the replicas fall
  behind. The operators add a third replica, which first catches up from the primary's log. The
  load stays.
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
    comment: a machine that nobody uses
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
    comment: the page's threshold for waking somebody
  - measure: replica-lag-p99
    comparator: at-most
    value: 1s
    start: 130s
    end: 170s
  - { measure: read-availability, comparator: at-least, value: 99%, start: 130s, end: 165s }
  - { measure: diverged-replicas, comparator: equal, value: 0 }
