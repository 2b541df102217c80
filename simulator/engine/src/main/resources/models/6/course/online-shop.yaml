# The base of the application drills. They all run this system, so it gives away no cause.
name: online-shop
description: A web shop on Kubernetes, with a cache, a queue, three providers and PostgreSQL.
start: 2026-11-12T14:00:00Z
duration: 6m

topology:
  nodes:
    - { role: kubernetes, count: 3 }
    - { role: service, service: emails }
    - { role: service, service: payments }
    - { role: service, service: reviews }
    - { role: service, service: smtp }
    - { role: service, service: blackbox }
    - { role: postgres, count: 2 }
    - { role: etcd, count: 3 }
    - { role: client }

consensus: { tick: 500ms, heartbeat: 500ms, election: 2500ms }

services:
  default: { runtime: spring-boot, work: { percentiles: { p50: 2ms, p99: 8ms } } }
  defaultEdge: { timeout: 2s, retry: { attempts: 0 } }
  graph:
    - name: ingress
      work: 500us
      ingress:
        host: shop.example.com
        certificateExpiresIn: 60d
        routes: [{ path: /, to: web }]
    - name: web
      endpoints:
        - name: GET /products
          calls: [{ to: catalog, cachedIn: cache }, { to: reviews, optional: true }]
        - { name: GET /cart, share: 25%, calls: [auth, cart] }
        - { name: POST /checkout, share: 25%, calls: [auth, orders] }
    - { name: auth, runtime: go, tokens: {}, endpoints: [{ name: GET /session }] }
    # It is sized for the misses of a warm cache, and still serves requests whose callers have given up.
    - { name: catalog, runtime: go, cancelsWaits: false, concurrency: 2, queue: 100, endpoints: [{ name: GET /items, work: 140ms, calls: [postgres] }] }
    - { name: cart, tokens: {}, endpoints: [{ name: GET /carts, calls: [postgres] }] }
    - name: orders
      tokens: {}
      endpoints: [{ name: POST /orders, calls: [stock, payments, postgres, emails] }]
    - { name: stock, tokens: {}, endpoints: [{ name: POST /reservations, calls: [postgres] }] }
    - { name: mailer, endpoints: [{ name: POST /emails, calls: [smtp] }] }
    - { name: cache, work: 200us, cache: { hitRatio: 90%, keys: 1200 } }
    - { name: emails, work: 500us, messageQueue: { consumer: mailer, partitions: 4, maxLength: 600 } }
    - { name: payments, work: { percentiles: { p50: 60ms, p99: 180ms } }, external: { rateLimit: 100/s } }
    - { name: reviews, work: { percentiles: { p50: 30ms, p99: 120ms } }, external: {} }
    - { name: smtp, work: 20ms, external: {} }
    - { name: blackbox, probes: [{ url: "https://shop.example.com/products" }] }
  edges:
    - { from: web, to: orders, timeout: 5s }
    - { from: orders, to: payments }
    - { from: catalog, to: postgres, pool: &pool { size: 8, wait: 1s } }
    - { from: cart, to: postgres, pool: *pool }
    - { from: orders, to: postgres, pool: *pool }
    - { from: stock, to: postgres, pool: *pool }

kubernetes:
  namespace: shop
  images:
    - { name: ingress, memory: 92Mi }
    - { name: web, memory: 191Mi }
    - { name: auth, memory: 104Mi }
    - { name: catalog, memory: 213Mi }
    - { name: cart, memory: 141Mi }
    - { name: orders, memory: 166Mi }
  objects:
    - kind: Deployment
      metadata: { name: ingress }
      spec:
        replicas: 2
        template: &plain
          spec:
            containers:
              - resources: &resources
                  requests: { cpu: 250m, memory: 256Mi }
                  limits: { cpu: "2", memory: 384Mi }
                readinessProbe: &ready { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5 }
                livenessProbe: &live { httpGet: { path: /healthz, port: 8080 } }
    - { kind: Deployment, metadata: { name: web }, spec: { replicas: 3, template: *plain } }
    - { kind: Deployment, metadata: { name: auth }, spec: { replicas: 2, template: *plain } }
    - kind: Deployment
      metadata: { name: catalog }
      spec:
        replicas: 2
        template:
          spec:
            containers:
              - env: &password [{ name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }]
                resources: *resources
                readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 5 }
    - kind: Deployment
      metadata: { name: orders }
      spec:
        replicas: 2
        template:
          spec:
            containers:
              - env: [{ name: PAYMENTS_KEY, valueFrom: { secretKeyRef: { name: payments, key: key } } }]
                resources: *resources
                readinessProbe: *ready
                livenessProbe: *live
    # Two versions of these must not use their tables at the same time.
    - kind: Deployment
      metadata: { name: cart }
      spec:
        replicas: 2
        strategy: { type: Recreate }
        template: &database
          spec: { containers: [{ env: *password, resources: *resources, readinessProbe: *ready, livenessProbe: *live }] }
    - { kind: Deployment, metadata: { name: stock }, spec: { replicas: 2, strategy: { type: Recreate }, template: *database } }
    - { kind: Deployment, metadata: { name: mailer }, spec: { replicas: 1, template: *plain } }
    - { kind: Deployment, metadata: { name: cache }, spec: { replicas: 1, template: *plain } }
    - { kind: Secret, metadata: { name: database }, stringData: { password: example-password } }
    - { kind: Secret, metadata: { name: payments }, stringData: { key: example-key } }
    - kind: ResourceQuota
      metadata: { name: compute }
      spec: { hard: { requests.cpu: "7", requests.memory: 7Gi } }

workloads:
  # A drill needs the symptoms of a fault but not their exact size, so it keeps to the cheaper sample.
  - { name: users, target: services, start: 15s, open: { rate: 100/s, sample: 5/s, fullUpTo: 1/s, sessions: 100 }, requests: { timeout: 10s } }
