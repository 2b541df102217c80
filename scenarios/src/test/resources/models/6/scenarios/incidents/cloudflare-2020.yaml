name: cloudflare-2020
teaches: "one failed link causes hundreds of elections without any Byzantine node; restoring it makes the leader step down"
# grade: P, owner; the time of day is from postmortems, the etcd version is assumed
description: >
  Cloudflare, 2 November 2020: a partial partition disrupts etcd. A failing switch separates one of
  three members from the leader, while the third member reaches both. No node is Byzantine. The
  affected member campaigns continuously, and its clients cannot write. When the link recovers, its
  term is hundreds ahead, and its first heartbeat response makes the leader step down. The
  postmortem does not say whether check-quorum or pre-vote was enabled. This scenario uses the etcd
  3.4 defaults, so the third member ignores the campaigns. Cloudflare reports elections that blocked
  all writes; here writes fail on one member, and on all three only when the link recovers. Not
  modeled: the database clusters that could not record their primary, failed over and were rebuilt
  until 21:20 UTC.

# source owner: https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/ (opening, quotes)
# source postmortems: https://www.postmortems.app/postmortem/1f3d306d-cb11-4acb-8118-2733b8acb635
start: 2020-11-02T14:42:00Z # grade: S, postmortems; a minute before the switch fails
duration: 9m # grade: chosen
replay: cause

topology:
  nodes:
    - { role: etcd, count: 3 } # grade: P, owner
    - { role: client, count: 3 } # grade: chosen

consensus:
  release: etcd-3.4 # grade: chosen
  checkQuorum: true
  preVote: false

workloads:
  # grade: chosen
  - name: cluster-state
    target: consensus
    open: { rate: 20/s, sessions: 30 }
    keys: { count: 50 }
    mix: { linearizable: 50, write: 50 }
    requests: { timeout: 8s }

timeline:
  - id: switch
    at: 60s # grade: S, postmortems
    for: 6m # grade: P, owner
    recorded: "14:43" # grade: S, postmortems
    role: fault
    text: A switch fails partially, and separates one etcd member from the leader
    command: chaos network partition --nodes leader --peers follower
    comment: the follower is chosen at random; time is not compressed
  - after: switch
    text: That member calls one election after another
    expect:
      measure: elections
      comparator: at-least
      value: 175
      end: 6m
      comment: >-
        at least one every 2 s (two election timeouts) for six minutes, after the initial detection
        delay
  - after: switch
    text: It never wins, because the third member still reaches the leader
    expect:
      - { event: vote-ignored, comparator: at-least, value: 175, end: 6m }
      - { measure: leader-changes, comparator: equal, value: 0, end: 6m }
  - after: switch
    text: Writes to etcd fail
    expect:
      measure: write-availability
      comparator: at-most
      value: 72%
      end: 6m
      comment: a third of the clients use the member that has no leader
  - id: switch-recovers
    after: switch
    delay: 6m # grade: P, owner
    recorded: "14:49" # grade: P, owner; derived from that duration
    text: The switch recovers, and the higher term of the returning member forces a new election
    expect:
      - measure: leaders
        comparator: equal
        value: 0
        end: 20s
        edge: any
        in: some-seed
        comment: the leader steps down, unless a successor is elected first (2 of 200 seeds)
      - measure: leader-changes
        comparator: at-least
        value: 1
        comment: can take three or four rounds, because the member with the stale log also campaigns
  - after: switch-recovers
    text: The cluster is stable, and accepts all writes again
    expect:
      - { measure: elections, comparator: equal, value: 0, start: 1m }
      - { measure: write-availability, comparator: equal, value: 100%, start: 1m }

expect:
  - { measure: elections, comparator: equal, value: 0, start: 10s, end: 60s }
  - { measure: write-availability, comparator: equal, value: 100%, start: 10s, end: 60s }
  - { measure: leaders-at-once, comparator: at-most, value: 1 }
  - { invariant: linearizability }
