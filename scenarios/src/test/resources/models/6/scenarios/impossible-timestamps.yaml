name: impossible-timestamps
teaches: "future timestamps shadow later writes: cordon the node, restart NTP, step the clock and restart the node"
description: >
  A clock five minutes ahead causes silent data loss under last-write-wins. One store node's NTP
  daemon stops and its clock is stepped forward. Its writes shadow other acknowledged writes to the
  same keys for five minutes. Peers reject its hybrid logical clock as too far ahead, so the skew
  does not spread. Operators cordon the node, restart NTP, step the clock, restart the node and
  uncordon it. The restart is needed because, as in Cassandra, a coordinator's timestamps never
  decrease. Writes already shadowed stay lost; keys created during the cordon are unaffected.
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
  # New, frequently written keys: one future timestamp would shadow many writes.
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
    comment: removed from load balancing until its clock is correct
  - id: remedy
    at: 100s
    nodes: store-3
    fault: sudo systemctl restart ntp && sleep 5s && sudo ntpdate -b pool.ntp.org
  - id: restart
    at: 115s
    fault: chaos node restart --nodes store-3
    comment: the process retains its last, future timestamp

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
    comment: within the runbook's 100 ms threshold
  - event: message-delivered
    where: { to: store-3, channel: client-request }
    comparator: equal
    value: 0
    start: 81s
    end: 129s
    comment: the cordoned node receives no client requests
  - measure: uncertainty-broken
    comparator: at-least
    value: 1
    start: 29s
    end: 100s
  - measure: write-availability
    comparator: at-least
    value: 99.9%
    comment: clients see no errors
  - measure: acknowledged-writes-lost
    comparator: at-most
    value: 650
    comment: uncordoning early or delaying the restart loses two to three times as many
  - invariant: acknowledged-writes
    verdict: violated
    comment: shadowed by writes with future timestamps
