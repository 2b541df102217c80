name: impossible-timestamps-drill
teaches: one clock is five minutes ahead; restart NTP and step the clock
description: >
  One store node writes timestamps in the future. The NTP daemon on one store node stops and its
  clock jumps five minutes ahead. Neither recovers automatically. Profiles use vector clocks, so no
  writes are lost during the investigation; with last-write-wins, the store would lose writes until
  five minutes after the repair.
start: 2026-11-01T03:00:00Z
duration: 5m

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: profiles, versioning: vector-clock }

workloads:
  - name: profiles
    target: store
    open: { rate: 20/s, sessions: 20 }
    keys: { keyspace: profiles, count: 500 }
    mix: { quorum: 50, write: 50 }
    stop: 270s

timeline:
  - id: impossible
    at: [30s, 60s]
    nodes: 1/role:store
    fault: sudo systemctl stop ntp && sudo date -s '+5 minutes'

drill:
  debrief: >
    The NTP daemon of one store node was stopped, and its clock was set five minutes ahead. Writes
    through that node carry timestamps from the future. Correct the clock and leave the daemon
    running, or the clock drifts again.
  hints:
    - where: "compare the clocks: promql 'abs(node_ntp_offset_seconds) > 0.1'"
      what: the clock of one store node is five minutes ahead, and its NTP daemon is stopped

expect:
  - measure: clock-skew
    comparator: at-least
    value: 299s
    start: 65s
    continuous: true
    comment: the system does not recover without operator action
  - invariant: acknowledged-writes
