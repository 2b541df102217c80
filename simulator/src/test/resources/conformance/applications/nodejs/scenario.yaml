name: nodejs
topology:
  nodes:
    - { role: service, service: haproxy }
    - { role: service, service: orders, count: 2 }
    - { role: service, service: payments }
    - { role: postgres }
    - { role: client }
postgres: { patroni: { enabled: false } }
hosts: { default: { cores: 128 } }  # the real programs sleep instead of working
services:
  graph:
    - name: haproxy
      concurrency: 4000
      ingress: { routes: [{ path: /, to: orders }], healthCheck: { interval: 2s, fall: 3, rise: 2 } }
    - name: orders
      runtime: nodejs
      heap: 512MiB
      work: 100ms
      endpoints:
        - { name: 'GET /orders/{id}', calls: [postgres] }
        - { name: POST /orders, share: 20%, calls: [payments, postgres] }
    - { name: payments, runtime: nodejs, work: 200ms, endpoints: [{ name: POST /payments }] }
  edges:
    - { from: haproxy, to: orders, timeout: 50s, retry: { attempts: 3 } }
    - { from: orders, to: payments, timeout: 2s }
workloads:
  - { name: users, target: services, start: 5s, open: { rate: 10/s }, requests: { timeout: 60s } }
