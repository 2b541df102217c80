name: store-partition
duration: 1d
topology:
  nodes:
    - { role: store, count: 5 }
    - { role: client }
workloads:
  - name: load
    target: store
    open: { rate: 500/s, sessions: 100 }
    keys: { keyspace: carts, count: 1000 }
    mix: { quorum: 1, write: 1 }
store:
  keyspaces:
    - { name: carts, versioning: vector-clock }
timeline:
  - at: 10s
    fault: chaos network partition --nodes store-0,store-1
