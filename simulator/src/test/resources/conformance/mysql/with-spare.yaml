name: with-spare
duration: 15m
monitoring: { scrape_interval: 5s, evaluation_interval: 5s, promql_mode: 2, labels: { region: "" } }
topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.33 }
    - { role: mysql, version: 8.0.33, spare: true }
    - { role: client }
replication: { server: { bufferPoolSize: 32MiB } }
workloads:
  - { name: app, target: replicas, open: { rate: 8/s }, keys: { count: 20 }, mix: { one: 1, write: 1 }, start: 2s }
