name: roblox-2021
teaches: "the same fault on the same machine: how much it hurts depends on which node leads"
# grade: P, owner; the compression is our choice
description: >
  Roblox, 28 to 31 October 2021: on some servers of a Consul cluster the file that holds the Raft log
  has grown a free list of a million pages, which every append writes again. Such a server is harmless
  until it leads, and then each write of the cluster is as slow as its disk. Nothing fails over, since
  it answers heartbeats in time; writes are fast again when it is kept from leading. That is the half
  of the incident that is modelled, as a slow disk below an etcd-like group. The other half, streaming
  that contended on one channel and was turned off hours before, the cache layer, and the return of
  the players are left out. Time is compressed 1200 times.

# source owner: https://about.roblox.com/newsroom/2022/01/roblox-return-to-service-10-28-10-31-2021
# The owner gives local times; UTC assumes PDT (UTC-7), offsets do not.
start: 2021-10-28T20:36:30Z # grade: P, owner; offset 0, 13:37 local, falls on 0:30
duration: 240s # grade: chosen

topology:
  nodes:
    - { role: etcd, count: 5 } # grade: P, owner; five voters
    - { role: client, count: 5 } # grade: chosen

consensus:
  # grade: chosen; Consul's own default, raft_multiplier 5
  heartbeat: 500ms
  election: 5s

workloads:
  # grade: chosen
  - name: service-registry
    target: consensus
    open: { rate: 50/s, sessions: 50 }
    keys: { count: 200 }
    mix: { linearizable: 30, write: 70 }
    requests: { timeout: 10s }

timeline:
  - id: slow-leader
    at: 30s # grade: P, owner; noticed at offset 0
    fault: chaos node disk --fault slow --latency 1300ms --nodes leader # grade: chosen; p50 near 2 s
  - id: keep-out
    at: 193s # grade: P, owner; +54:23 h, which is 163 s after 0:30
    for: 12s # grade: chosen; longer than two election timeouts
    fault: chaos node pause --nodes leader
    comment: a slow server is kept from staying the leader

expect:
  - measure: write-p50
    comparator: at-most
    value: 300ms
    start: 5s
    end: 30s
    comment: what the owner calls normal
  - measure: write-p50
    comparator: at-least
    value: 1.5s
    start: 40s
    end: 193s
    comment: the owner saw about 2 s
  - measure: leader-changes
    comparator: equal
    value: 0
    start: 10s
    end: 193s
    comment: to the others a slow leader is a leader
  - { measure: leaders, comparator: equal, value: 1, start: 10s, end: 193s, continuous: true }
  - { measure: leader-changes, comparator: at-least, value: 1, start: 193s }
  - { measure: write-p50, comparator: at-most, value: 300ms, start: 220s }
  - { invariant: linearizability }
