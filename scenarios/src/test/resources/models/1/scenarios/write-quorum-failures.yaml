name: write-quorum-failures
teaches: "links grow slow and coordinators give writes up just before their quorum answers: a longer timeout turns failures into waiting"
description: >
  An alert of the truth-health page: more than one percent of the writes find no quorum, and the
  remedy beside it is a longer timeout. The links between stores become so slow that a quorum often
  answers just after the coordinator has given the write up. What it gave up may be there or not.
  The operators let coordinators wait three times longer, and clients with them, for a client that
  gives up first sees no difference. The links stay slow.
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
    comment: and they stay slow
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
    comment: the page's threshold for waking somebody
  - measure: write-availability
    comparator: at-least
    value: 99.5%
    start: 65s
    end: 110s
    comment: the page's threshold for a warning
  - { alert: WriteQuorumFailures, start: 20s, comment: the alert that the remedy belongs to }
  - { invariant: acknowledged-writes }
