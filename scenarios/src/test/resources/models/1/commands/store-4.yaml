name: small-store
duration: 90s
topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client }
store:
  versions:
    - { version: 2.1.0 }
    - { version: 2.2.0 }
  keyspaces:
    - { name: carts, versioning: hlc, commitWait: true }
workloads:
  - name: carts
    target: store
    open: { rate: 5/s, sessions: 5 }
    keys: { keyspace: carts, count: 10 }
    mix: { quorum: 1, write: 1 }
