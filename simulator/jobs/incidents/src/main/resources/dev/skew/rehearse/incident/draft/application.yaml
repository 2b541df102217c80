name: application
duration: 1m

topology:
  nodes:
    - { role: kubernetes, count: <nodes> }
    - { role: service, service: ingress, count: 2 }
    - { role: service, service: cache }
    - { role: service, service: queue }
    - { role: service, service: worker }
    - { role: service, service: provider }
    - { role: service, service: blackbox }
    - { role: postgres }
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
        - { name: GET /items, share: <reads>, calls: [cache, postgres, provider] }
        - { name: POST /items, share: <writes>, calls: [postgres, provider, queue] }
        - { name: GET /health, share: 0%, calls: [postgres] }
    - { name: cache, work: 200us, cache: {} }
    - { name: queue, work: 500us, messageQueue: { consumer: worker } }
    - { name: worker, work: 20ms }
    - { name: provider, concurrency: 4000, work: 20ms, external: {} }
    - { name: blackbox, probes: [{ url: "https://<service>.example.com/items" }] }
  edges:
    - { from: "<service>", to: postgres, pool: { size: 10, wait: 1s } }

postgres: { connectionLifetime: 5m }

kubernetes:
  objects:
    - kind: Deployment
      metadata: { name: "<service>" }
      spec:
        replicas: 2
        # A faulty release reaches all users. A rolling update would stop at the first pod that fails.
        strategy: { rollingUpdate: { maxUnavailable: 100%, maxSurge: 0 } }
        template:
          spec:
            containers:
              - env: [{ name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }]
                resources: { requests: { cpu: 500m, memory: 256Mi }, limits: { cpu: "<cpu>", memory: 512Mi } }
                readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5 }
                livenessProbe: { httpGet: { path: /healthz, port: 8080 } }
    - { kind: Secret, metadata: { name: database }, stringData: { password: example-password } }

workloads:
  - { name: users, target: services, start: 15s, open: { rate: <rate>, sample: <sample>, sessions: 20 }, requests: { timeout: <patience> } }
