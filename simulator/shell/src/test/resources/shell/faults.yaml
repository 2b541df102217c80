name: faults
description: Faults of hosts, certificates and transactions, all present at 90 s.
start: 2026-11-01T03:00:00Z
duration: 2h
topology:
  nodes:
    - { role: etcd, count: 5, version: 3.5.17 }
    - { role: store, count: 3, version: v2.1.0 }
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }
store:
  keyspaces:
    - { name: carts, versioning: vector-clock }
workloads:
  - { name: config, target: consensus, open: { rate: 2/s }, keys: { prefix: app-, count: 10 }, mix: { linearizable: 1, write: 1 } }
  - { name: carts, target: store, open: { rate: 1/s }, keys: { keyspace: carts, count: 10 }, mix: { quorum: 1, write: 1 } }
  - { name: orders, target: replicas, open: { rate: 2/s }, keys: { count: 10 }, mix: { one: 1, write: 1 } }
timeline:
  - { at: 20s, fault: chaos etcd expire-certificate --nodes etcd-4 }
  - { at: 20s, fault: chaos host io-hog --depth 200 --nodes etcd-1 }
  - { at: 20s, fault: chaos host memory-leak --process server --rate 400MiB/s --nodes etcd-3 }
  - { at: 20s, fault: chaos host cpu-hog --nodes store-0 }
  - { at: 20s, fault: chaos host log-growth --rate 2GiB/s --nodes store-1 }
  - { at: 20s, fault: chaos host nic-errors --nodes mysql-1 }
  - { at: 20s, fault: chaos node crash --kind kill --nodes store-2 }
  - { at: 20s, fault: chaos mysql long-transaction --rows 80% --nodes mysql-0 }
