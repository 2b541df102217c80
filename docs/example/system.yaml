name: bookstore
duration: 12m
topology:
  nodes:
    - { role: service, service: orders, count: 3 }
    - { role: service, service: payments, count: 2 }
services:
  graph:
    - { name: orders, endpoints: [{ name: POST /orders, calls: [payments] }] }
    - { name: payments, work: 40ms }
workloads:
  - { name: customers, target: services, open: { rate: 5/s } }
timeline:
  - { at: 3m, fault: chaos service release --service payments --version v2.4.0 --fail 90% }
  - { at: 10m, fault: chaos service rollback --service payments }
monitoring:
  services: { orders: orders, payments: payments }
  metrics:
    - { name: bookstore_requests_total, signal: request_duration, labels: [status] }
