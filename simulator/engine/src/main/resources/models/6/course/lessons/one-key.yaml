name: one-key
description: Three replicas that keep the value with the latest timestamp, as in Cassandra, for the lesson on clocks.
start: 2026-11-06T09:00:00Z
duration: 3m

topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client }

store:
  like: cassandra
  keyspaces:
    - { name: profiles, versioning: last-write-wins }

workloads:
  - name: profiles
    target: store
    open: { rate: 1/s, sessions: 3 }
    keys: { keyspace: profiles, count: 1 }
    mix: { quorum: 1 }

expect:
  - { invariant: acknowledged-writes, verdict: open, comment: a lost write must not end the lesson }
