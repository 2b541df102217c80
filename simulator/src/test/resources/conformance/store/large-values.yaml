name: large-values
duration: 20m
monitoring: { scrape_interval: 5s, evaluation_interval: 5s, promql_mode: 2, labels: { region: "" } }
topology:
  nodes: [{ role: store, count: 3 }, { role: client }]
store:
  like: cassandra
  storage: { flushPeriod: 1s, memtableSize: 32MiB }
workloads:
  - { name: app, target: store, open: { rate: 16/s }, keys: { keyspace: kv, count: 100000 }, mix: { quorum: 1, write: 1 }, requests: { valueSize: 128KiB }, start: 2s }
