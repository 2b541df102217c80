name: large-store
duration: 1d
topology:
  nodes:
    - { role: store, count: 200 }
    - { role: client }
workloads:
  - name: load
    target: store
    open: { rate: 2000/s, sessions: 100 }
    keys: { keyspace: carts, count: 100000 }
    mix: { quorum: 1, write: 1 }
store:
  keyspaces:
    - { name: carts, versioning: vector-clock }
