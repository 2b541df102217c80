name: three-nodes
duration: 20m
monitoring: { scrape_interval: 5s, evaluation_interval: 5s, promql_mode: 2, labels: { region: "" } }
topology:
  nodes: [{ role: store, count: 3 }, { role: client }]
store:
  like: cassandra
workloads:
  - { name: app, target: store, open: { rate: 4/s }, keys: { keyspace: kv, count: 20 }, mix: { quorum: 1, write: 1 }, requests: { valueSize: 1KiB }, start: 2s }
