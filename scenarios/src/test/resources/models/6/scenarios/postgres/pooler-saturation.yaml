name: pooler-saturation
teaches: "slow statements fill the pool of PgBouncer while PostgreSQL has connections to spare"
description: >
  A bad plan makes each statement take a second. Ten server connections then serve ten statements a
  second, fewer than arrive, so clients wait in PgBouncer. A larger pool hides the symptom; ANALYZE
  removes the cause.
duration: 5m

topology:
  nodes:
    - { role: postgres }
    - { role: client }

postgres:
  pgbouncer: { enabled: true, poolSize: 10 }

workloads:
  - { name: orders, target: postgres, open: { rate: 15/s }, mix: { one: 1, write: 1 }, start: 2s, requests: { timeout: 5s } }

timeline:
  - { at: 30s, fault: chaos postgres bad-plan --takes 1s }
  - { at: 3m, fault: chaos pgbouncer set --name default_pool_size --value 40 }
  - { at: 4m, fault: chaos postgres analyze }

expect:
  - { alert: PgbouncerClientsWaiting, end: 3m }
  - { alert: PostgresConnectionsNearLimit, comparator: equal, value: 0 }
  - { measure: write-availability, comparator: less-than, value: 70%, start: 1m, end: 3m }
  - { measure: write-availability, comparator: equal, value: 100%, start: 190s }
  - { measure: write-p50, comparator: at-least, value: 1s, start: 190s, end: 4m }
  - { measure: write-p50, comparator: less-than, value: 10ms, start: 4m5s }
