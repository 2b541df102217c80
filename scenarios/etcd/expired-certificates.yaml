name: expired-certificates
teaches: "expired certificates break nothing until a connection is opened"
description: >
  The certificates of etcd expire unnoticed until a restart. Established connections keep working.
  A member that restarts a minute later cannot connect to its peers or serve clients until all
  certificates are renewed.
start: 2026-11-01T09:00:00Z
duration: 4m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

consensus: { certificateExpiry: 30s }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s, sessions: 10 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s
    stop: 230s

timeline:
  - { id: restart, at: 90s, fault: chaos node restart --nodes follower }
  - { at: 3m, fault: chaos etcd renew-certificate }

expect:
  - { measure: operations-failed, comparator: equal, value: 0, end: 89s }
  - { alert: EtcdCertificateExpired, comparator: equal, value: 1, end: 89s }
  - { metric: sum(etcd_server_has_leader), comparator: equal, value: 2, start: 2m, end: 3m }
  - { metric: sum(etcd_server_has_leader), comparator: equal, value: 3, start: 3m30s }
  - invariant: linearizability
  - invariant: acknowledged-writes
