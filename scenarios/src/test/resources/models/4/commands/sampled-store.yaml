name: sampled-store
duration: 90s
topology:
  nodes: [{ role: service, service: api, count: 2 }, { role: store, count: 3 }]
services:
  graph:
    - name: api
      endpoints: [{ name: POST /items, calls: [store] }, { name: GET /items, calls: [store] }]
  edges: [{ from: api, to: store, timeout: 2s, retry: { attempts: 0 }, pool: { size: 16, wait: 200ms } }]
workloads: [{ name: users, target: services, start: 2s, open: { rate: 400/s, sample: 20/s } }]
