topology:
  nodes:
    - { role: store, count: 3 }
    - { role: client }
store:
  repair: { antiEntropy: 5s }
  keyspaces: [{ name: rows, writeQuorum: 3 }]
  storage: { flushPeriod: 2s }
nodes: { default: { service: 100us } }
monitoring: { scrape_interval: 2s, scrape_timeout: 1s }
workloads:
  - name: load
    target: store
    start: 4s
    open: { rate: 10/s, sessions: 20 }
    keys: { count: 20 }
    mix: { quorum: 1, write: 1 }
