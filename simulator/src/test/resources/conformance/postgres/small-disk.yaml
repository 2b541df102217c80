name: small-disk
duration: 15m
monitoring: { scrape_interval: 5s, evaluation_interval: 5s, promql_mode: 2, labels: { region: "" } }
topology:
  nodes: [{ role: postgres, count: 3 }, { role: etcd, count: 3, version: 3.4.23 }, { role: client }]
hosts: { default: { dataDisk: 400MiB } }
# The lab runs Patroni 3.0.2.
postgres: { patroni: { checksOwner: false }, rows: 10000 }
workloads:
  - { name: app, target: postgres, open: { rate: 8/s }, keys: { count: 20 }, mix: { one: 1, write: 1 }, start: 2s }
