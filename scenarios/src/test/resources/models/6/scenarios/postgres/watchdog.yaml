name: watchdog
teaches: "a watchdog fences a primary before its leader key can expire"
description: >
  The same fault as in frozen-patroni, with a watchdog. It resets the host five seconds before the
  key expires, so there is a short outage instead of a second primary.
duration: 4m

topology:
  nodes:
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }

postgres:
  patroni: { watchdog: true }

workloads:
  - { name: orders, target: postgres, open: { rate: 5/s }, mix: { one: 1, write: 1 }, start: 2s }

timeline:
  - { at: 1m, fault: chaos postgres freeze-patroni }

expect:
  - { event: postgres-watchdog-fired, comparator: equal, value: 1 }
  - { measure: two-primaries-time, comparator: equal, value: 0s }
  - { measure: no-primary-time, comparator: at-most, value: 10s }
  - { alert: PostgresTwoPrimaries, comparator: equal, value: 0 }
  - { invariant: acknowledged-writes }
