name: one-primary
description: A MySQL primary with two replicas, for the lesson on lag and failover.
duration: 3m

topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }

workloads:
  - name: orders
    target: replicas
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { write: 1 }
    start: 5s

expect:
  - { invariant: acknowledged-writes, verdict: open, comment: a lost write must not end the lesson }
