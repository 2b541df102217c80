name: blocking-defrag
teaches: "a member answers no reads or writes during its defrag, although it stays up and in the quorum"
description: >
  A defrag blocks one etcd member for ten seconds. The member has 1 GB in use. It keeps voting and
  replicating, so there is no election, but the requests that clients send to it time out.
start: 2026-11-01T09:00:00Z
duration: 90s

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

consensus:
  backend: { initialData: 1GB }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s, sessions: 10 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s
    stop: 80s

timeline:
  - { at: 30s, fault: chaos etcd defrag --nodes leader }

expect:
  - { measure: leader-changes, comparator: equal, value: 0 }
  - { event: etcd-slow-apply, comparator: equal, value: 1 }
  - { metric: 'max(etcd_disk_backend_defrag_duration_seconds_sum)', comparator: at-least, value: 9, start: 1m }
  - { metric: 'sum(grpc_server_handled_total{grpc_code="Unknown"})', comparator: at-least, value: 10, start: 1m }
  - invariant: linearizability
  - invariant: acknowledged-writes
