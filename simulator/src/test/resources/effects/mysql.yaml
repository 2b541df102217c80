topology:
  nodes:
    - { role: mysql, count: 2 }
    - { role: client }
nodes: { default: { service: 100us } }
monitoring: { scrape_interval: 2s, scrape_timeout: 1s }
workloads:
  - name: load
    target: replicas
    start: 4s
    open: { rate: 10/s, sessions: 20 }
    keys: { count: 20 }
    mix: { one: 1, write: 1 }
