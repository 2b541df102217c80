name: sampled-mysql
duration: 90s
topology:
  nodes: [{ role: service, service: api, count: 2 }, { role: mysql, count: 2 }]
services:
  graph:
    - name: api
      endpoints: [{ name: POST /items, calls: [mysql] }, { name: GET /items, calls: [mysql] }]
  edges: [{ from: api, to: mysql, timeout: 2s, retry: { attempts: 0 }, pool: { size: 16, wait: 200ms } }]
workloads: [{ name: users, target: services, start: 2s, open: { rate: 400/s, sample: 20/s } }]
