name: application
duration: 1m

topology:
  nodes:
    - { role: service, service: ingress, count: 2 }
    - { role: service, service: blackbox }
    - { role: client }

services:
  defaultEdge: { timeout: <timeout>, retry: { attempts: 0 } }
  graph:
    - name: ingress
      ingress: { host: <service>.example.com, certificateExpiresIn: 80d, routes: [{ path: /, to: "<service>" }] }
    - name: "<service>"
      concurrency: 200
      work: 20ms
      endpoints:
        - { name: GET /, share: <rest> }
        - { name: GET /items, share: <reads> }
        - { name: POST /items, share: <writes> }
    - { name: blackbox, probes: [{ url: "https://<service>.example.com/items" }] }

workloads:
  # Users seldom write the same row.
  - { name: users, target: services, start: 30s, open: { rate: <sample>, sessions: 20 }, keys: { count: 1000000 }, requests: { timeout: <patience> } }
