name: write-quorum-failures
teaches: "when quorums respond just after the timeout, a longer timeout trades failures for latency"
description: >
  Network latency causes write quorum timeouts. Quorums often respond just after the coordinator
  times out, leaving the outcome of the write unknown. More than 1% of writes fail, and
  WriteQuorumFailures fires. Operators triple the coordinator timeout, and the client timeout too,
  since clients would otherwise time out first. The links stay slow.
duration: 2m

topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: carts, versioning: vector-clock }
  writeTimeout: 100ms
  readTimeout: 100ms

workloads:
  - name: carts
    target: store
    open: { rate: 60/s, sessions: 100 }
    keys: { keyspace: carts, count: 200 }
    mix: { quorum: 50, write: 50 }
    requests: { timeout: 110ms }
    stop: 110s

timeline:
  - id: slow-links
    at: 20s
    fault: chaos network delay --nodes role:store --peers role:store --latency 45ms --jitter 10ms --distribution normal
    comment: the latency is never cleared
  - id: coordinators
    at: 60s
    fault: chaos store timeout --factor 3
  - id: clients
    at: 60s
    fault: chaos client timeout --name carts --factor 3

expect:
  - { measure: write-availability, comparator: at-least, value: 99.9%, start: 5s, end: 20s }
  - measure: write-availability
    comparator: at-most
    value: 99%
    start: 25s
    end: 60s
    comment: the paging threshold
  - measure: write-availability
    comparator: at-least
    value: 99.5%
    start: 65s
    end: 110s
    comment: the warning threshold
  - { alert: WriteQuorumFailures, start: 20s, comment: the alert detects the quorum failures }
  - { invariant: acknowledged-writes }
