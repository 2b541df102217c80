name: sampled-etcd
duration: 90s
topology:
  nodes: [{ role: service, service: api, count: 2 }, { role: etcd, count: 3 }]
services:
  graph:
    - name: api
      endpoints: [{ name: POST /items, calls: [etcd] }, { name: GET /items, calls: [etcd] }]
  edges: [{ from: api, to: etcd, timeout: 2s, retry: { attempts: 0 }, pool: { size: 16, wait: 200ms } }]
workloads: [{ name: users, target: services, start: 2s, open: { rate: 400/s, sample: 20/s } }]
