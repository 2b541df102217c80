name: logical-clocks
teaches: "last write wins by clocks that are 400 ms apart: writes reversed, uses before their creation, replies without what they reply to"
description: >
  What a logical clock inspector finds where versions are readings of wall clocks. A third of the
  clocks is set 400 ms ahead. Sessions go from node to node: what they write through a slow clock
  stands before what they had seen or written through a fast one, deletions come before what they
  delete, and somebody reads an effect and not its cause. Every write was acknowledged.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: posts, versioning: last-write-wins, replicas: 3, writeQuorum: 3, readQuorum: 2 }

workloads:
  - name: posts
    target: store
    closed: { sessions: 16, think: 100ms, pace: 50ms }
    keys: { keyspace: posts, count: 40 }
    mix: { quorum: 50, write: 40, delete: 10 }
    stop: 110s

timeline:
  - id: skew
    at: 20s
    fault: chaos time jump --by +400ms --nodes store-0

expect:
  - measure: causality-reversed
    comparator: equal
    value: 0
    end: 20s
    comment: as long as the clocks agree
  - measure: causality-reversed
    comparator: at-least
    value: 50
    comment: B knew A, and its version stands before A's
  - measure: causality-impossible
    comparator: at-least
    value: 10
    comment: a deletion before the creation of what it deletes
  - measure: causality-paradox
    comparator: at-least
    value: 1
    comment: a reply without what it replies to
  - invariant: causality
    verdict: violated
  - invariant: acknowledged-writes
    verdict: open
    comment: what lies under an older version with a later timestamp
