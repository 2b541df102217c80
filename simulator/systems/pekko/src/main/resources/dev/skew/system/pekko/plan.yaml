topology:
  nodes:
    - { role: pekko, count: 3 }
    - { role: client }
# With seed nodes, the first node forms a second cluster if it restarts while it is cut off.
pekko:
  settings:
    pekko.cluster.seed-nodes: ["pekko://app@pekko-0:17355", "pekko://app@pekko-1:17355"]
workloads:
  - name: carts
    target: pekko
    start: 15s
    open: { rate: 1/s }
    keys: { count: 10 }
    mix: { linearizable: 1, write: 1 }
expect:
  - { invariant: one-singleton, verdict: open, comment: each cluster has its own singletons }
  - { invariant: one-entity, verdict: open, comment: each cluster has its own entities }
  - { invariant: linearizability, verdict: open, comment: each copy of an entity misses writes }
