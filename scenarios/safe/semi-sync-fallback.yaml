name: semi-sync-fallback-safe
teaches: "semisynchronous replication with a very long timeout blocks commits, and a failover loses none"
description: >
  With a very long timeout, a failover to the only replica loses nothing. The faults are the same as
  in unsafe/semi-sync-fallback. Commits wait for as long as the partition lasts. With more replicas,
  a failover must also stop the old primary and choose the most advanced one.
duration: 45s

topology:
  nodes:
    - { role: mysql, count: 2 }

replication:
  server: { semiSync: true, semiSyncTimeout: 10d }

workloads:
  - name: orders
    target: replicas
    open: { rate: 10/s }
    keys: { count: 20000 }
    mix: { write: 1 }

timeline:
  - { at: 10s, fault: chaos network partition --nodes mysql-0 }
  - { at: 30s, fault: chaos node crash --nodes mysql-0 }
  - { at: 35s, fault: chaos replication promote --node mysql-1 --force }

expect:
  - { measure: transactions-lost, comparator: equal, value: 0 }
  - { measure: write-availability, comparator: equal, value: 0%, start: 13s, end: 30s }
  - { measure: promotions, comparator: equal, value: 1 }
  - { invariant: acknowledged-writes }

# MySQL does not fail over by itself.
search: { also: [forced-promotion] }
