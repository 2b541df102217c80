topology:
  nodes:
    - { role: pekko, count: 1 }
    - { role: client }
nodes: { default: { service: 100us } }
monitoring: { scrape_interval: 2s, scrape_timeout: 1s }
workloads:
  - name: load
    target: pekko
    start: 4s
    open: { rate: 10/s, sessions: 20 }
    keys: { count: 5 }
    mix: { linearizable: 1, write: 1 }
