name: lost-data-directory
teaches: "a member without its data cannot restart; remove it and add it again"
description: >
  An etcd member loses its data directory and is replaced. It exits at every start, because the
  cluster already knows its ID. After member remove and member add, it joins under the same name
  with a new ID and receives a snapshot.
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
  - { id: loss, at: 20s, fault: chaos etcd lose-data --nodes etcd-2 }
  - { at: 2m, fault: chaos raft remove-member --node etcd-2 }
  - { at: 2m10s, fault: chaos raft add-member --node etcd-2 }

expect:
  - { event: process-panicked, where: { node: etcd-2 }, comparator: at-least, value: 2 }
  - { alert: MemberWithoutLeader, comparator: equal, value: 1 }
  - { metric: sum(etcd_server_has_leader), comparator: equal, value: 3, start: 2m40s }
  - invariant: linearizability
  - invariant: acknowledged-writes
  - invariant: convergence
