name: split-brain-resolved
teaches: the split brain resolver stops the minority before the majority takes over its singletons
description: >
  A partition cuts off two of five Pekko nodes, and the resolver downs them. One of the two is the
  oldest node, which runs the singletons. The majority starts them again only after the minority
  has had time to stop. The two nodes restart, and join once the network is repaired.
duration: 140s

topology:
  nodes:
    - { role: pekko, count: 5 }
    - { role: client }

workloads:
  - name: carts
    target: pekko
    open: { rate: 4/s }
    keys: { count: 20 }
    mix: { write: 1, linearizable: 1 }
    start: 15s
    stop: 130s

timeline:
  - { id: partition, at: 25s, for: 60s, fault: "chaos network partition --nodes pekko-0,pekko-1" }

expect:
  - { event: actor-system-terminated, comparator: equal, value: 2, comment: the minority downs itself }
  - { measure: pekko-members-up, comparator: equal, value: 3, end: 84s }
  - { measure: singleton-overlap-time, comparator: equal, value: 0s }
  - { measure: longest-singleton-gap, comparator: at-least, value: 15s }
  - { measure: longest-singleton-gap, comparator: at-most, value: 30s }
  - { measure: pekko-members-up, comparator: equal, value: 5 }
  - { measure: write-availability, comparator: equal, value: 100%, start: 100s }
  - { invariant: one-singleton }
  - { invariant: one-entity }
  - { invariant: acknowledged-writes }
  - { invariant: linearizability }
