name: lock-queue
teaches: "a quick ALTER TABLE that waits for a lock blocks every statement behind it"
description: >
  A migration needs an exclusive lock, and waits for an idle transaction that has only read the
  table. All later statements on the primary queue behind the migration. Canceling the idle session
  does nothing, because it runs no statement; terminating it lets the migration finish.
duration: 4m

topology:
  nodes:
    - { role: postgres, count: 2 }
    - { role: client }

workloads:
  - { name: orders, target: postgres, open: { rate: 5/s }, mix: { one: 1, write: 1 }, start: 2s }

timeline:
  - { at: 30s, fault: chaos postgres lock-queue }
  - { at: 2m, fault: chaos postgres cancel --user batch }
  - { at: 3m, fault: chaos postgres terminate --user batch }

expect:
  - { measure: write-availability, comparator: equal, value: 0%, start: 31s, end: 170s }
  - { measure: read-availability, comparator: equal, value: 100%, comment: reads go to the standby }
  - { alert: PostgresLockWaits }
  - { measure: write-availability, comparator: equal, value: 100%, start: 181s }
