topology:
  nodes:
    - { role: kubernetes }
    - { role: service, service: gateway }
    - { role: service, service: payments }
    - { role: client }
services:
  default: { work: 10ms, concurrency: 4 }
  dns: { ttl: 1s }
  defaultEdge: { timeout: 2s, idleTimeout: 0s, retry: { attempts: 0 } }
  graph:
    - { name: gateway, work: 10ms, ingress: { host: example.com, routes: [{ path: /, to: web }] } }
    - { name: web, endpoints: [{ name: GET /, calls: [payments] }] }
    - { name: payments, concurrency: 4, external: { rateLimit: 100/s } }
  edges:
    - { from: web, to: payments, pool: { size: 10, wait: 1s } }
kubernetes:
  images:
    - { name: web, cpu: 100m }
    - { name: archive, memory: 16Mi, stores: 2Gi }
    - { name: report, memory: 16Mi, runs: 5s }
  objects:
    - kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 1
        template: &pod
          spec:
            containers:
              - env: [{ name: TOKEN, valueFrom: { secretKeyRef: { name: web, key: token } } }]
                resources: { requests: { cpu: 200m, memory: 192Mi }, limits: { cpu: "1", memory: 256Mi } }
                readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 2 }
    - kind: StatefulSet
      metadata: { name: archive }
      spec:
        replicas: 1
        template: *pod
        volumeClaimTemplates: [{ metadata: { name: data }, spec: { resources: { requests: { storage: 10Gi } } } }]
    - kind: CronJob
      metadata: { name: report }
      spec: { schedule: "* * * * *", jobTemplate: { spec: { template: *pod } } }
    - { kind: Secret, metadata: { name: web }, stringData: { token: example } }
# Only the work of a request can make a slow CPU show.
nodes: { default: { service: 1us } }
monitoring: { scrape_interval: 2s, scrape_timeout: 1s }
workloads:
  - name: load
    target: services
    start: 4s
    open: { rate: 10/s, sessions: 20 }
