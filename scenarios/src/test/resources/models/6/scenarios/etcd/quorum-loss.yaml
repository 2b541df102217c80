name: quorum-loss
teaches: "force-new-cluster revives the last member, and the others must join it empty"
description: >
  Two of three etcd members lose their data. The survivor cannot remove them without a quorum, so
  an operator restarts it with --force-new-cluster and adds the others one at a time. The survivor
  was the leader and has every acknowledged write.
start: 2026-11-01T09:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s, sessions: 10 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s
    stop: 170s

timeline:
  - { at: 10s, fault: chaos raft move-leader --to etcd-0 }
  - { id: loss, at: 20s, fault: "chaos etcd lose-data --nodes etcd-1,etcd-2" }
  - { at: 1m30s, fault: chaos etcd force-new-cluster --node etcd-0 }
  - { at: 1m45s, fault: chaos raft add-member --node etcd-1 }
  - { at: 2m, fault: chaos raft add-member --node etcd-2 }

expect:
  - { measure: longest-write-gap, comparator: at-least, value: 70s }
  - { metric: sum(etcd_server_has_leader), comparator: equal, value: 3, start: 2m30s }
  - invariant: linearizability
  - invariant: acknowledged-writes
  - invariant: committed-agreement
