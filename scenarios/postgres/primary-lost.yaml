name: primary-lost
teaches: "after a power loss, a failover waits for the leader key to expire, and loses what the standbys had not received"
description: >
  The primary loses its links to the standbys, and its power five seconds later. Its leader key
  expires, a standby is promoted, and the commits of those five seconds are gone. When the old
  primary returns, pg_rewind discards them there too.
duration: 4m

topology:
  nodes:
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }

workloads:
  - { name: orders, target: postgres, open: { rate: 5/s }, mix: { one: 1, write: 1 }, start: 2s }

timeline:
  - { at: 55s, for: 20s, fault: "chaos network partition --nodes postgres-0 --peers postgres-1,postgres-2" }
  - { at: 1m, for: 90s, fault: chaos node crash --nodes postgres-0 }

expect:
  - { measure: no-primary-time, comparator: at-least, value: 19s }
  - { measure: no-primary-time, comparator: at-most, value: 35s }
  - { measure: read-availability, comparator: equal, value: 100% }
  - { measure: commits-lost, comparator: at-least, value: 3 }
  - { event: postgres-rewound, comparator: equal, value: 1 }
  - { measure: replicas-broken, comparator: equal, value: 0 }
  - { measure: promotions, comparator: equal, value: 1 }
  - { invariant: acknowledged-writes, verdict: violated }
