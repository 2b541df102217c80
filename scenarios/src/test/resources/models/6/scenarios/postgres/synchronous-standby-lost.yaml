name: synchronous-standby-lost
teaches: "strict synchronous mode trades a pause in commits for a failover that loses no acknowledged commit"
description: >
  Both standbys become unreachable, and strict synchronous mode makes commits wait. The primary then
  fails during the partition. Only its synchronous standby may take over, and that has every
  acknowledged commit.
duration: 4m

topology:
  nodes:
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }

postgres:
  patroni: { synchronousMode: strict }

workloads:
  - { name: orders, target: postgres, open: { rate: 5/s }, mix: { one: 1, write: 1 }, start: 2s }

timeline:
  - { at: 40s, for: 1m, fault: "chaos network partition --nodes postgres-0 --peers postgres-1,postgres-2" }
  - { at: 90s, for: 1m, fault: chaos node crash --nodes postgres-0 }

expect:
  - { measure: write-availability, comparator: equal, value: 0%, start: 41s, end: 90s }
  - { measure: promotions, comparator: equal, value: 1 }
  - { measure: commits-lost, comparator: equal, value: 0 }
  - { measure: write-availability, comparator: equal, value: 100%, start: 3m }
  - { invariant: acknowledged-writes }
