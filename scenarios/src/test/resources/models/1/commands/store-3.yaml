name: small-store
duration: 90s
topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client }
store:
  keyspaces:
    - { name: carts, versioning: vector-clock }
workloads:
  - name: carts
    target: store
    open: { rate: 5/s, sessions: 5 }
    keys: { keyspace: carts, count: 10 }
    mix: { quorum: 1, write: 1 }
