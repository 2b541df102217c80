name: sampled-pgbouncer
duration: 90s
topology:
  nodes: [{ role: service, service: api, count: 2 }, { role: postgres }]
postgres: { pgbouncer: { enabled: true, poolSize: 3 } }
services:
  graph:
    - name: api
      endpoints: [{ name: POST /items, calls: [postgres] }, { name: GET /items, calls: [postgres] }]
  edges: [{ from: api, to: postgres, timeout: 2s, retry: { attempts: 0 }, pool: { size: 16, wait: 200ms } }]
workloads: [{ name: users, target: services, start: 2s, open: { rate: 400/s, sample: 20/s } }]
