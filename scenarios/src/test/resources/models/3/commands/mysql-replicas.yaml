name: mysql-replicas
duration: 240s
topology:
  nodes:
    - { role: mysql, count: 3, version: 8.4.3 }
    - { role: mysql, version: 8.4.3, spare: true }
    - { role: client }
workloads:
  - name: profiles
    target: replicas
    open: { rate: 5/s, sessions: 5 }
    keys: { count: 10 }
    mix: { one: 2, write: 1 }
expect:
  - { invariant: acknowledged-writes, verdict: open }
