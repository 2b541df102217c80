# The system that warm-up maps. It has the parts that most drafts have.
name: warm-up
duration: 5m
topology:
  nodes:
    - { role: service, service: gateway }
    - { role: service, service: web, count: 2 }
    - { role: service, service: pages }
    - { role: service, service: jobs }
    - { role: service, service: worker }
    - { role: postgres }
postgres: { patroni: { enabled: false } }
services:
  graph:
    - { name: gateway, ingress: { routes: [{ path: /, to: web }] } }
    - name: web
      endpoints:
        - { name: GET /, calls: [{ to: postgres, cachedIn: pages }] }
        - { name: POST /, calls: [postgres, jobs] }
    - { name: pages, cache: { hitRatio: 90% } }
    - { name: jobs, messageQueue: { consumer: worker } }
    - { name: worker }
workloads:
  - { name: users, target: services, open: { rate: 2/s }, mix: { read: 4, write: 1 } }
monitoring:
  services: { web: web }
  metrics:
    - { name: web_requests_total, signal: request_duration, labels: [status] }
