name: frozen-patroni
teaches: "a leader key does not stop a primary whose Patroni cannot act on losing it"
description: >
  Patroni freezes on the primary, and PostgreSQL keeps running. A standby is promoted when the key
  expires, but the application stays connected to the old primary. Restarting Patroni there ends the
  split brain, and the rewind discards all that was written in it.
duration: 5m

topology:
  nodes:
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }

workloads:
  - { name: orders, target: postgres, open: { rate: 5/s }, mix: { one: 1, write: 1 }, start: 2s }

timeline:
  - { at: 1m, fault: chaos postgres freeze-patroni }
  - { at: 3m, fault: chaos unit restart --nodes postgres-0 }

expect:
  - { measure: write-availability, comparator: equal, value: 100%, end: 3m, comment: users notice nothing }
  - { measure: two-primaries-time, comparator: at-least, value: 80s }
  - { measure: commits-lost, comparator: at-least, value: 150 }
  - { measure: primaries, comparator: equal, value: 1 }
  - { alert: PostgresTwoPrimaries }
  - { alert: PatroniDown }
  - { invariant: acknowledged-writes, verdict: violated }
