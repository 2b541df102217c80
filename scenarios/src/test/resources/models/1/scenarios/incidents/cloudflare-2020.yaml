name: cloudflare-2020
teaches: "one bad link between two of three members: hundreds of campaigns and nobody lies; that the link is mended costs the leader its office"
# grade: P, owner; the hour is from postmortems, the version is our choice
description: >
  Cloudflare, 2 November 2020: half of a switch pair drops part of the traffic, so that one member of
  an etcd group of three and its leader do not reach each other, while the third member reaches both.
  Nobody lies: one link is cut, and that is the whole fault. The member that does not hear the leader
  campaigns for as long as the link is broken, and whoever asks it cannot write. That the link is
  mended does not end it at once: by then the member's term is hundreds ahead, and its answer to the
  first heartbeat deposes the leader. The owner does not say whether check-quorum or pre-vote was on.
  Here they are as etcd 3.4 has them without flags, and with check-quorum the third member keeps to
  its leader and ignores the campaigns. The owner tells of elections that stopped all writes; here
  writes stop at one member of three, and at all three only once, when the link is mended. The
  database clusters that could not record their primary, were promoted and rebuilt until 21:20 UTC
  are left out.

# source owner: https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/ (opening, quotes)
# source postmortems: https://www.postmortems.app/postmortem/1f3d306d-cb11-4acb-8118-2733b8acb635
start: 2020-11-02T14:42:00Z # grade: S, postmortems; a minute before the switch fails
duration: 9m # grade: chosen

topology:
  nodes:
    - { role: etcd, count: 3 } # grade: P, owner
    - { role: client, count: 3 } # grade: chosen

consensus:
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
    fault: chaos network partition --nodes leader --peers follower
    comment: which follower is drawn; time is not compressed

expect:
  - { measure: elections, comparator: equal, value: 0, start: 10s, end: 60s }
  - { measure: write-availability, comparator: equal, value: 100%, start: 10s, end: 60s }
  - measure: elections
    comparator: at-least
    value: 175
    start: 60s
    end: 420s
    comment: >
      one at least every two election timeouts, which are 2 s, for six minutes; the first ones wait
      for the silence to be noticed
  - measure: leader-changes
    comparator: equal
    value: 0
    start: 60s
    end: 420s
    comment: none of them is won, since the third member hears its leader
  - measure: write-availability
    comparator: at-most
    value: 72%
    start: 60s
    end: 420s
    comment: a third of the clients asks the member that knows no leader
  - event: vote-ignored
    comparator: at-least
    value: 175
    start: 60s
    end: 420s
    comment: by the third member, which has heard its leader within an election timeout
  - measure: leaders
    comparator: equal
    value: 0
    start: 420s
    end: 440s
    edge: any
    in: some-seed
    comment: >
      the raised term comes back with the link and deposes the leader, unless a successor is elected
      before it hears of it (2 seeds of 200)
  - measure: leader-changes
    comparator: at-least
    value: 1
    start: 420s
    comment: >
      elected again, perhaps at the third or fourth attempt, because the member whose log is behind
      campaigns too
  - { measure: elections, comparator: equal, value: 0, start: 480s }
  - { measure: write-availability, comparator: equal, value: 100%, start: 480s }
  - { measure: leaders-at-once, comparator: at-most, value: 1 }
  - { invariant: linearizability }
