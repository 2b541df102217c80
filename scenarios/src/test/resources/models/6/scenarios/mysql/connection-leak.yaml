name: connection-leak
teaches: killing leaked connections only buys time; the leaking client must be locked out
description: >
  A client leaks connections until the MySQL primary refuses new ones. The application fails with
  error 1040 once its pool retires its last connection, and the exporter cannot connect either.
  Killing the leaked connections helps until they are back. Locking the account ends the leak.
duration: 9m

topology:
  nodes:
    - { role: mysql, count: 2, version: 8.0.36 }
    - { role: client }

workloads:
  - { name: orders, target: replicas, open: { rate: 1/s }, mix: { write: 1 }, start: 2s }

timeline:
  - { id: leak, at: 10s, fault: chaos mysql connection-leak --rate 2/s --nodes mysql-0 }
  - { id: kill, at: 6m, fault: chaos mysql kill --user reports --nodes mysql-0 }
  - { id: lock, at: 8m, fault: chaos mysql lock-account --user reports --nodes mysql-0 }
  - { id: kill-again, at: 485s, fault: chaos mysql kill --user reports --nodes mysql-0 }

expect:
  - { alert: MysqlConnectionsNearLimit }
  - { alert: MysqlUnreachable }
  - { measure: write-availability, comparator: less-than, value: 75%, start: 3m, end: 6m }
  - { measure: write-availability, comparator: equal, value: 100%, start: 361s, end: 7m }
  - { event: connections-exhausted, comparator: at-least, value: 1, start: 7m, end: 8m }
  - { event: connection-leak-ended, comparator: equal, value: 1, start: 485s }
  - { measure: write-availability, comparator: equal, value: 100%, start: 486s }
