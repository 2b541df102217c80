name: slow-watchers
teaches: "a watcher that falls behind compaction has to read everything again"
description: >
  Slow etcd watchers fall behind compaction. They read one event per second while clients write
  ten. When the revision that they need is compacted, the server cancels their watches and they
  list all keys again.
start: 2026-11-01T09:00:00Z
duration: 5m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

consensus:
  backend: { autoCompaction: 2m }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s, sessions: 10 }
    keys: { count: 20 }
    mix: { write: 1 }
    start: 5s
    stop: 290s

timeline:
  - { id: watchers, at: 10s, fault: chaos etcd watchers --count 300 --read-rate 1 }

expect:
  - { alert: EtcdSlowWatchers, comparator: at-least, value: 1 }
  - { event: etcd-watch-compacted, comparator: at-least, value: 3 }
  - { metric: sum(etcd_debugging_mvcc_watcher_total), comparator: equal, value: 300, start: 1m }
