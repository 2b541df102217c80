name: shop-on-kubernetes
teaches: "a rolling update costs no request, and a bad release spreads pod by pod"
description: >
  A web shop whose services run as pods on three nodes, with MySQL outside the cluster. A good
  release rolls out without errors. A bad one passes its probes, and fails checkouts until it is rolled back.
duration: 12m

topology:
  nodes:
    - { role: kubernetes, count: 3 }
    - { role: mysql, count: 3 }
    - { role: client }

services:
  default: { work: { percentiles: { p50: 5ms, p99: 40ms } } }
  graph:
    - name: ingress
      ingress: { host: shop.example.com, routes: [{ path: /, to: web }] }
    - name: web
      endpoints:
        - { name: GET /products, calls: [mysql] }
        - { name: POST /checkout, share: 20%, calls: [{ to: orders, endpoint: POST /orders }] }
    - { name: orders, endpoints: [{ name: POST /orders, calls: [mysql] }] }
  edges:
    - { from: web, to: orders, timeout: 3s, retry: { attempts: 0 } }
    - { from: web, to: mysql, pool: { size: 10, wait: 2s } }
    - { from: orders, to: mysql, pool: { size: 10, wait: 2s } }

kubernetes:
  namespace: shop
  images: [{ name: report, runs: 40s, cpu: 200m }]
  objects:
    - { kind: Deployment, metadata: { name: ingress }, spec: { replicas: 2, template: &probed { spec: { containers: [
        { readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5 },
          resources: { requests: { cpu: 100m, memory: 256Mi } } }] } } } }
    - { kind: Deployment, metadata: { name: orders }, spec: { replicas: 2, template: *probed } }
    - kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 3
        template:
          spec:
            containers:
              - env: [{ name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: db, key: password } } }]
                resources: { requests: { cpu: 250m, memory: 256Mi }, limits: { cpu: "1", memory: 512Mi } }
                readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5 }
                livenessProbe: { httpGet: { path: /healthz, port: 8080 } }
    - { kind: Secret, metadata: { name: db }, stringData: { password: example } }
    - { kind: PodDisruptionBudget, metadata: { name: web }, spec: { maxUnavailable: 1, selector: { matchLabels: { app: web } } } }
    - kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec: { scaleTargetRef: { kind: Deployment, name: web }, minReplicas: 3, maxReplicas: 8 }
    - { kind: CronJob, metadata: { name: report }, spec: { schedule: "*/5 * * * *" } }

workloads:
  - { name: users, target: services, start: 5s, open: { rate: 20/s }, requests: { timeout: 10s } }

timeline:
  - { at: 1m, fault: chaos service release --service web --version v2.2.0 }
  - { at: 4m, fault: chaos service release --service orders --version v2.2.0 --fail 33% }
  - { at: 9m, fault: chaos service rollback --service orders }

expect:
  - { measure: request-success, comparator: at-least, value: 100%, end: 4m }
  - { measure: request-success, comparator: at-most, value: 95%, start: 4m30s, end: 9m }
  - { measure: request-success, comparator: at-least, value: 100%, start: 9m30s }
