name: long-transaction
teaches: the thread that blocks the others is asleep, so KILL QUERY does not release its locks
description: >
  An idle transaction holds row locks on the MySQL primary. Writes to its rows time out at the
  client but keep waiting on the server, where they fail with error 1205 after 50 seconds. Reads are
  not affected. Interrupting the query does nothing; killing the connection releases the locks.
duration: 5m

topology:
  nodes:
    - { role: mysql, count: 2, version: 8.0.36 }
    - { role: client }

workloads:
  - { name: orders, target: replicas, open: { rate: 4/s }, mix: { one: 1, write: 1 }, start: 2s }

timeline:
  - { id: transaction, at: 20s, fault: chaos mysql long-transaction --rows 50% --nodes mysql-0 }
  - { id: kill-query, at: 3m, fault: chaos mysql kill --user batch --query --nodes mysql-0 }
  - { id: kill, at: 4m, fault: chaos mysql kill --user batch --nodes mysql-0 }

expect:
  - { alert: MysqlRowLockWaits }
  - { alert: MysqlSlowQueries }
  - { event: lock-wait-timed-out, comparator: equal, value: 0, end: 70s }
  - { event: lock-wait-timed-out, comparator: at-least, value: 100 }
  - { measure: write-availability, comparator: less-than, value: 70%, start: 3m, end: 4m }
  - { measure: read-availability, comparator: equal, value: 100% }
  - { measure: write-availability, comparator: equal, value: 100%, start: 241s }
  - { invariant: acknowledged-writes }
