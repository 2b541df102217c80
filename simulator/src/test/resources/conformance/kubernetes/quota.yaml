name: quota
duration: 10m
topology: { nodes: [{ role: kubernetes, count: 3 }] }
kubernetes:
  namespace: shop
  images: [{ name: worker, tags: [v1, v2], startup: 2s }]
  objects:
    - apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team }
      spec: { hard: { pods: 4, requests.cpu: 2, requests.memory: 1Gi } }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 2
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers: [{ name: main, image: shop/worker:v1, resources: { requests: { cpu: 500m, memory: 128Mi } } }]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: unsized }
      spec:
        replicas: 0
        selector: { matchLabels: { app: unsized } }
        template:
          metadata: { labels: { app: unsized } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: store }
      spec:
        replicas: 0
        serviceName: store
        selector: { matchLabels: { app: store } }
        template:
          metadata: { labels: { app: store } }
          spec:
            containers: [{ name: main, image: shop/worker:v1, resources: { requests: { cpu: 2, memory: 1Gi } } }]
