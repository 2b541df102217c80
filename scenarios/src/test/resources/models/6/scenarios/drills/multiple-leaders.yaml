name: multiple-leaders-drill
teaches: "without check-quorum, a partitioned leader does not step down; compare terms and stop the stale leader"
description: >
  Two etcd members report being leader. CheckQuorum is disabled, so a partitioned leader keeps its
  role in the old term while the majority elects a new leader. The partition heals after 90 seconds.
start: 2026-11-01T03:00:00Z
duration: 4m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

consensus: { checkQuorum: false }

workloads:
  - name: config
    target: consensus
    open: { rate: 30/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 50, write: 50 }
    requests: { timeout: 3s }
    stop: 210s

timeline:
  - id: cut
    at: [30s, 60s]
    for: 90s
    fault: chaos network partition --nodes leader

drill:
  detection: true
  debrief: >
    The leader was partitioned, and the majority elected another one. The old leader could commit
    nothing, so no data diverged. The terms in `etcdctl endpoint status` tell the two apart.
  hints:
    - where: "compare leader status and term across members: etcdctl endpoint status --cluster -w table"
      what: a partitioned member is still leader in an old term

expect:
  - { measure: leaders-at-once, comparator: equal, value: 2 }
  - { measure: minority-writes-succeeded, comparator: equal, value: 0 }
  - { invariant: linearizability }
  - { invariant: acknowledged-writes }
