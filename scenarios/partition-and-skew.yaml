name: partition-and-skew
teaches: "a quorum survives a partition without losing a write, but one wrong clock loses writes without an error"
description: >
  A partition, an election and a wrong clock, in four minutes. When the leader of five etcd members
  is cut off, the other four still have a quorum and elect a new leader, so no acknowledged write is
  lost. Then the clock of one store node jumps ahead. The store keeps the write with the latest
  timestamp, so the writes of that node hide later ones, although every request succeeds.
start: 2026-11-01T09:00:00Z
duration: 4m

topology:
  nodes:
    - { role: etcd, count: 5 }
    - { role: store, count: 3 }
    - { role: client }

store:
  keyspaces:
    - { name: profiles, versioning: last-write-wins }

workloads:
  - name: config
    target: consensus
    open: { rate: 5/s }
    mix: { linearizable: 1, write: 1 }
    start: 5s
    stop: 230s
  - name: profiles
    target: store
    open: { rate: 5/s }
    keys: { keyspace: profiles, count: 100 }
    mix: { quorum: 1, write: 1 }
    start: 5s
    stop: 230s

timeline:
  - id: partition
    at: 20s
    for: 90s
    role: fault
    text: A partition cuts off the leader of five etcd servers
    command: chaos network partition --nodes leader
  - after: partition
    when: { event: role-changed, where: { role: leader } }
    text: The other four are a majority, so they elect a new leader
  - after: partition
    delay: 15s
    text: Until it heals, some requests fail, but etcd loses no write
    expect:
      - { measure: write-availability, workload: config, comparator: at-most, value: 95%, end: 75s }
      - { measure: acknowledged-writes-lost, workload: config, comparator: equal, value: 0 }
  - id: skew
    at: 2m
    role: fault
    text: In a second database, a clock jumps five minutes ahead
    nodes: store-1
    command: systemctl stop ntp && date -s '+5 minutes'
  - after: skew
    delay: 15s
    text: The latest timestamp wins, so newer writes get OK but are lost
    expect:
      - { measure: causality-reversed, comparator: at-least, value: 1 }
      - { measure: write-availability, workload: profiles, comparator: equal, value: 100% }
      - { measure: acknowledged-writes-lost, workload: profiles, comparator: at-least, value: 1 }

expect:
  - alert: MemberWithoutLeader
  - alert: ClockSkewHigh
  - invariant: linearizability
    workload: config
  - invariant: acknowledged-writes
    workload: config
    comment: etcd loses no write
  - invariant: acknowledged-writes
    workload: profiles
    verdict: violated
    comment: writes with future timestamps hide later ones
