# Run it: skew run
# For more examples, see "skew list" and "skew show NAME".
name: starter
description: >
  The leader of a three-member etcd cluster is partitioned for 90 seconds. The other two members
  must elect a new leader, no acknowledged write may be lost, and an alert must fire.
duration: 4m

topology:
  nodes:
    - { role: etcd, count: 3 }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s, sessions: 10 }
    keys: { count: 50 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  # The seed selects a start time in this range.
  - at: [45s, 75s]
    for: 90s
    fault: chaos network partition --nodes leader

expect:
  - invariant: linearizability
  - invariant: acknowledged-writes
  - alert: MemberWithoutLeader
  - measure: recovery-time
    comparator: at-most
    value: 30s
