# Gives every panel of the Services and SLO dashboards data.
name: application
duration: 3m
topology:
  nodes:
    - { role: service, service: ingress }
    - { role: service, service: web, count: 2 }
    - { role: service, service: mailer }
    - { role: service, service: cache }
    - { role: service, service: emails }
    - { role: service, service: blackbox }
    - { role: mysql }
    - { role: client }
services:
  graph:
    - name: ingress
      ingress: { host: shop.example.com, certificateExpiresIn: 60d, routes: [{ path: /, to: web }] }
    - name: web
      endpoints:
        - { name: GET /products, calls: [{ to: mysql, cachedIn: cache }] }
        - { name: POST /orders, share: 10%, calls: [mysql, emails] }
      jobs: [{ name: export, every: 1m, work: 2s }]
    - { name: mailer, work: 2ms }
    - { name: cache, cache: { hitRatio: 90%, keys: 1000 } }
    - { name: emails, messageQueue: { consumer: mailer } }
    - { name: blackbox, probes: [{ url: "https://shop.example.com/products" }] }
  edges: [{ from: web, to: mysql, pool: 10 }]
workloads: [{ name: users, target: services, open: { rate: 200/s, sample: 20/s } }]
timeline:
  - { at: 60s, fault: chaos service configure --service mailer --set BATCH=2 }
  - { at: 100s, fault: chaos service release --service web --version 3.0.0 --slow 2 }
  - { at: 100s, for: 80s, fault: chaos node pause --nodes mysql-0 }
