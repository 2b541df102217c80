name: small-disk
duration: 15m
monitoring: { scrape_interval: 5s, evaluation_interval: 5s, promql_mode: 2, labels: { region: "" } }
topology:
  nodes: [{ role: mysql, count: 3, version: 8.0.33 }, { role: client }]
hosts:
  byNode:
    mysql-0: { dataDisk: 280MiB }
replication: { retention: 10s, fileSize: 8MiB, server: { bufferPoolSize: 32MiB } }
workloads:
  - name: app
    target: replicas
    open: { rate: 2/s }
    keys: { count: 20 }
    mix: { one: 1, write: 1 }
    requests: { valueSize: 1MiB }
    start: 2s
