name: automatic-remedy
teaches: "auto-remediation restores write quorums within two minutes, without operator action"
description: >
  An alert triggers auto-remediation of write quorum failures. As in write-quorum-failures, latency
  between store nodes rises until quorums often respond just after the coordinator times out.
  WriteQuorumFailures fires, and ten seconds later coordinator and client timeouts are tripled
  without operator action.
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
    comment: the latency is never cleared

remedies:
  - { alert: WriteQuorumFailures, after: 10s, fault: chaos store timeout --factor 3 }
  - { alert: WriteQuorumFailures, after: 10s, fault: chaos client timeout --name carts --factor 3 }

expect:
  - { measure: write-availability, comparator: at-least, value: 99.9%, start: 5s, end: 20s }
  - { measure: write-availability, comparator: at-most, value: 99%, start: 25s, end: 60s }
  - { measure: write-availability, comparator: at-least, value: 99.5%, start: 140s, end: 230s }
  - { invariant: acknowledged-writes }
