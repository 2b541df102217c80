name: wraparound
teaches: "a forgotten transaction stops all writes once it is about 2.14 billion transactions old"
description: >
  A transaction was prepared long ago and never finished, so vacuum cannot freeze any later row. A
  batch job uses up the remaining transaction IDs, and the server refuses to write. VACUUM helps
  only after the prepared transaction has been rolled back.
duration: 6m

topology:
  nodes:
    - { role: postgres, count: 2 }
    - { role: client }

workloads:
  - { name: orders, target: postgres, open: { rate: 5/s }, mix: { one: 1, write: 1 }, start: 2s }

timeline:
  - { at: 10s, fault: chaos postgres prepared-transaction --age 2143000000 }
  - { at: 20s, for: 3m, fault: chaos postgres bulk-load --wal 1MiB --transactions 10000/s }
  - { at: 4m, fault: chaos postgres vacuum }
  - { at: 5m, fault: chaos postgres finish-prepared --name batch-1 }
  - { at: 5m5s, fault: chaos postgres vacuum }

expect:
  - { alert: PostgresTransactionIdAge, end: 2m30s }
  - { measure: write-availability, comparator: equal, value: 100%, end: 2m30s }
  - { measure: write-availability, comparator: equal, value: 0%, start: 3m, end: 5m }
  - { measure: read-availability, comparator: equal, value: 100% }
  - { measure: write-availability, comparator: equal, value: 100%, start: 5m10s }
