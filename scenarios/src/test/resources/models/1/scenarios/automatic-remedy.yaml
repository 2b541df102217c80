name: automatic-remedy
teaches: "an alert carries out its own remedy: writes find their quorum again two minutes after the links grew slow, and nobody was woken"
description: >
  What is in write-quorum-failures, with nobody there: the links between stores become so slow that
  a quorum often answers just after the coordinator has given the write up. A monitoring system
  scrapes the stores, the share of writes without a quorum crosses its threshold, and ten seconds
  after the alert a machine lets coordinators and clients wait three times longer.
duration: 4m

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
    stop: 230s

timeline:
  - id: slow-links
    at: 20s
    fault: chaos network delay --nodes role:store --peers role:store --latency 45ms --jitter 10ms --distribution normal
    comment: and they stay slow

remedies:
  - { alert: WriteQuorumFailures, after: 10s, fault: chaos store timeout --factor 3 }
  - { alert: WriteQuorumFailures, after: 10s, fault: chaos client timeout --name carts --factor 3 }

expect:
  - { measure: write-availability, comparator: at-least, value: 99.9%, start: 5s, end: 20s }
  - { measure: write-availability, comparator: at-most, value: 99%, start: 25s, end: 60s }
  - { measure: write-availability, comparator: at-least, value: 99.5%, start: 140s, end: 230s }
  - { invariant: acknowledged-writes }
