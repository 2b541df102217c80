name: mysql-partition
duration: 1d
topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }
workloads:
  - name: profiles
    target: replicas
    open: { rate: 1000/s, sessions: 100 }
    keys: { count: 100 }
    mix: { one: 1, write: 1 }
timeline:
  - at: 10s
    fault: chaos network partition --nodes mysql-2
