topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }
workloads:
  - name: orders
    target: replicas
    start: 5s
    open: { rate: 4/s, sessions: 20 }
    keys: { count: 100 }
    mix: { one: 1, write: 1 }
