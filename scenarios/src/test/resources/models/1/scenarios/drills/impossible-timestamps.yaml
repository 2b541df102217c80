name: impossible-timestamps-drill
teaches: "a clock lives in another time: whoever finds it starts ntp again and sets the clock"
description: >
  The playbook's impossible timestamps, for people to find. The time daemon of one store dies, and its
  clock is set five minutes ahead; neither comes back by itself. Profiles are versioned by vector
  clocks, so that nothing is lost while somebody looks: with last-write-wins no speed would be
  enough for gold.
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
  hints:
    - where: "compare the clocks: promql 'abs(node_ntp_offset_seconds) > 0.1'"
      what: "the clock of one store is five minutes ahead, and nobody keeps it right"

expect:
  - measure: clock-skew
    comparator: at-least
    value: 299s
    start: 65s
    continuous: true
    comment: it does not go away by itself
  - invariant: acknowledged-writes
