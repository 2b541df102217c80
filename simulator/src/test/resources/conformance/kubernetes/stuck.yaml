name: stuck
duration: 10m
topology: { nodes: [{ role: kubernetes, count: 3 }] }
kubernetes:
  namespace: shop
  images: [{ name: worker, tags: [v1, v2], startup: 2s }]
  objects:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 10
        progressDeadlineSeconds: 25
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: wide }
      spec:
        replicas: 4
        strategy: { rollingUpdate: { maxSurge: 100%, maxUnavailable: 50% } }
        selector: { matchLabels: { app: wide } }
        template:
          metadata: { labels: { app: wide } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: store }
      spec:
        replicas: 3
        serviceName: store
        selector: { matchLabels: { app: store } }
        template:
          metadata: { labels: { app: store } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
