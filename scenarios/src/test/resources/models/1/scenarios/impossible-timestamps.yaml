name: impossible-timestamps
teaches: "a clock lives in another time, and its last writes win: ntp is started again, the clock set, the store restarted, and meanwhile nobody asks the node"
description: >
  The playbook's impossible timestamps. The time daemon of one store has died, and its clock was set
  five minutes ahead. Last write wins by clocks: what this node stamps hides whatever the others
  write to the same keys for five minutes, and their clients are told that all is well. Its hybrid
  logical clock drags nobody along, for the others refuse what is so far ahead. The operators look
  at ntpq -p, take the node out of the balancers, start ntp again, step the clock, restart the store,
  which never stamps earlier than it has before, as Cassandra's coordinators never do, and put the
  node back. What was hidden until then stays lost: the playbook ends the damage, it does not undo it.
  Newcomers, who sign up while the node is out, lose nothing.
start: 2026-11-01T03:00:00Z
duration: 5m

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: profiles, versioning: last-write-wins }

workloads:
  - name: profiles
    target: store
    open: { rate: 40/s, sessions: 40 }
    keys: { keyspace: profiles, count: 2000 }
    mix: { quorum: 50, write: 50 }
    stop: 270s
  # New keys, written often: each write that is stamped ahead would hide many.
  - name: newcomers
    target: store
    open: { rate: 20/s, sessions: 20 }
    keys: { keyspace: profiles, prefix: newcomer-, count: 100 }
    mix: { quorum: 50, write: 50 }
    start: 85s
    stop: 270s

timeline:
  - id: daemon-dies
    at: 29s
    nodes: store-3
    fault: sudo systemctl stop ntp
  - id: impossible
    at: 30s
    nodes: store-3
    fault: sudo date -s '+5 minutes'
  - id: exclude
    at: 80s
    for: 50s
    fault: chaos node cordon --nodes store-3
    comment: out of the balancers until its clock is right
  - id: remedy
    at: 100s
    nodes: store-3
    fault: sudo systemctl restart ntp && sleep 5s && sudo ntpdate -b pool.ntp.org
  - id: restart
    at: 115s
    fault: chaos node restart --nodes store-3
    comment: its process remembers the future

expect:
  - { measure: clock-skew, comparator: at-most, value: 100ms, end: 29s, continuous: true }
  - measure: clock-skew
    comparator: at-least
    value: 299s
    start: 35s
    end: 80s
    continuous: true
    comment: impossible timestamps
  - measure: clock-skew
    comparator: at-most
    value: 100ms
    start: 110s
    continuous: true
    comment: well below the 100 ms from which the playbook acts
  - event: message-delivered
    where: { to: store-3, channel: client-request }
    comparator: equal
    value: 0
    start: 81s
    end: 129s
    comment: nobody asks the node until its clock is right
  - measure: uncertainty-broken
    comparator: at-least
    value: 1
    start: 29s
    end: 100s
  - measure: write-availability
    comparator: at-least
    value: 99.9%
    comment: nobody was told that anything was wrong
  - measure: acknowledged-writes-lost
    comparator: at-most
    value: 650
    comment: a node that is asked too early, or puts off its restart, hides two or three times as many
  - invariant: acknowledged-writes
    verdict: violated
    comment: hidden behind what came from the future
