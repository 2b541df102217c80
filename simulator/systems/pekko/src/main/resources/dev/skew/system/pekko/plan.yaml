topology:
  nodes:
    - { role: pekko, count: 3 }
    - { role: client }
workloads:
  - name: carts
    target: pekko
    start: 15s
    open: { rate: 1/s }
    keys: { count: 10 }
    mix: { linearizable: 1, write: 1 }
expect:
  - { invariant: one-singleton, verdict: open, comment: a paused node resumes with its singletons }
  - { invariant: one-entity, verdict: open, comment: a paused node resumes with its entities }
