name: spare
duration: 10m
monitoring: { scrape_interval: 5s, evaluation_interval: 5s, promql_mode: 2, labels: { region: "" } }
topology:
  nodes: [{ role: etcd, count: 3, version: 3.4.23 }, { role: etcd, version: 3.4.23, spare: true }, { role: client }]
consensus: { backend: { quota: 2GiB, autoCompaction: 0s } }
workloads:
  - { name: app, target: consensus, open: { rate: 10/s }, keys: { count: 20 }, mix: { linearizable: 1, write: 1 }, start: 4s }
