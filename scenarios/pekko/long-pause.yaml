name: long-pause
teaches: a resolver cannot stop a frozen node, which resumes with singletons that have moved
description: >
  The oldest Pekko node freezes for a minute, and its singletons run twice. The others have
  downed it and taken over. It runs its singletons and entities until it learns that, and then exits.
  Only a check at the resource, such as the journal's sequence numbers, keeps its writes out.
duration: 140s

topology:
  nodes:
    - { role: pekko, count: 3 }
    - { role: client }

workloads:
  - name: carts
    target: pekko
    open: { rate: 2/s }
    keys: { count: 10 }
    mix: { write: 1, linearizable: 1 }
    start: 15s
    stop: 130s

timeline:
  - { id: pause, at: 25s, for: 60s, fault: chaos node pause --nodes pekko-0 }

expect:
  - { measure: longest-singleton-gap, comparator: at-least, value: 40s, comment: "detection, stable-after and the removal margin" }
  - { measure: singleton-overlap-time, comparator: equal, value: 0s, end: 84s }
  - { measure: singleton-overlap-time, comparator: more-than, value: 0s, start: 84s }
  - { invariant: one-singleton, verdict: violated }
  - { invariant: one-entity, verdict: open, comment: an entity runs twice if it was used during the pause }
  - { event: actor-system-terminated, comparator: equal, value: 1, start: 85s }
  - { measure: pekko-members-up, comparator: equal, value: 3 }
  - { invariant: acknowledged-writes }
