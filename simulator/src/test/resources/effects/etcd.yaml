topology:
  nodes:
    - { role: etcd, count: 3 }
    - { role: client }
consensus: { heartbeat: 200ms, certificateExpiry: 90d }
nodes: { default: { service: 100us } }
monitoring: { scrape_interval: 2s, scrape_timeout: 1s }
workloads:
  - name: load
    target: consensus
    start: 4s
    open: { rate: 10/s, sessions: 20 }
    mix: { linearizable: 1, write: 1 }
