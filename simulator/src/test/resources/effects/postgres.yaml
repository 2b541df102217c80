topology:
  nodes:
    - { role: postgres, count: 2 }
    - { role: etcd }
    - { role: client }
consensus: { heartbeat: 200ms }
postgres:
  rows: 20000
  parameters: { archive_timeout: 10s }
nodes: { default: { service: 100us } }
monitoring: { scrape_interval: 2s, scrape_timeout: 1s }
workloads:
  - name: load
    target: postgres
    start: 4s
    open: { rate: 10/s, sessions: 20 }
    keys: { count: 20 }
    mix: { one: 1, write: 1 }
