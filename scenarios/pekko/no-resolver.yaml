name: no-resolver
teaches: without a resolver nobody is downed, so shards stay out of reach until the partition ends
description: >
  A partition cuts off two of five Pekko nodes, and nothing downs them. This is Pekko's default.
  Each side marks the other as unreachable and waits. No singleton or shard moves, so a request
  fails whenever its entity is on the other side. The cluster recovers after the repair, as soon
  as TCP retransmits.
duration: 170s

topology:
  nodes:
    - { role: pekko, count: 5 }
    - { role: client }

pekko:
  settings:
    pekko.cluster.downing-provider-class: ""

workloads:
  - name: carts
    target: pekko
    open: { rate: 4/s }
    keys: { count: 20 }
    mix: { write: 1, linearizable: 1 }
    start: 15s
    stop: 160s

timeline:
  - { id: partition, at: 25s, for: 95s, fault: "chaos network partition --nodes pekko-0,pekko-1" }

expect:
  - { alert: PekkoMembersUnreachable }
  - { measure: pekko-members-up, comparator: equal, value: 5, start: 25s, continuous: true, comment: nobody is downed }
  - { measure: pekko-clusters, comparator: equal, value: 1, start: 25s, continuous: true }
  - { measure: longest-singleton-gap, comparator: equal, value: 0s, comment: the singletons stay in the minority }
  - { measure: write-availability, comparator: at-most, value: 80%, start: 85s, end: 120s }
  - { measure: write-availability, comparator: equal, value: 100%, start: 150s }
  - { invariant: one-singleton }
  - { invariant: one-entity }
  - { invariant: acknowledged-writes }
