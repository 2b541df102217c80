name: snapshot-restore
teaches: "a restore loses every write since the snapshot"
description: >
  An etcd cluster is restored from a backup that is 30 seconds old. All members lose their data
  directories. The new cluster is consistent in itself, but the writes that were acknowledged
  after the snapshot are gone.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

# With the state "new", the empty members would form an empty cluster.
consensus: { initialClusterState: existing, dataOwnership: true }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s, sessions: 10 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s
    stop: 110s

timeline:
  - { at: 20s, fault: chaos etcd snapshot-save --file /backup/etcd.db }
  - { id: loss, at: 50s, fault: chaos etcd lose-data --nodes role:etcd }
  - { at: 1m20s, fault: chaos etcd snapshot-restore --file /backup/etcd.db --bump-revision 1000000 }

expect:
  - { measure: write-availability, comparator: equal, value: 0%, start: 55s, end: 1m15s, comment: the loss takes effect }
  - { invariant: acknowledged-writes, verdict: violated }
  - { invariant: linearizability, verdict: violated }
  - { metric: sum(etcd_server_has_leader), comparator: equal, value: 3, start: 1m50s }
  - invariant: log-matching
  - invariant: committed-agreement
  # Whether a session notices the rollback depends on what it reads next.
  - { invariant: read-your-writes, verdict: open }
  - { invariant: monotonic-reads, verdict: open }
  - { invariant: monotonic-writes, verdict: open }
  - { invariant: causality, verdict: open }
