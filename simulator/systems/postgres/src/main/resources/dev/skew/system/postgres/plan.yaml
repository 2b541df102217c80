topology:
  nodes:
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }
# Heartbeats dominate the cost of a run; etcd's default interval is 100ms.
consensus: { heartbeat: 200ms, preVote: true }
postgres:
  # A small table, and smaller buffers, so that a scan misses them.
  rows: 20000
  parameters:
    shared_buffers: 1MB
    autovacuum_vacuum_scale_factor: 0.02
    archive_timeout: 1min
  pgbouncer: { enabled: true, poolSize: 40, maxUserConnections: 40 }
workloads:
  - name: orders
    target: postgres
    start: 5s
    open: { rate: 4/s, sessions: 20 }
    keys: { count: 100 }
    mix: { one: 1, write: 1 }
    requests: { timeout: 1m }
