name: rollouts
duration: 10m
topology: { nodes: [{ role: kubernetes, count: 3 }] }
kubernetes:
  namespace: shop
  images: [{ name: worker, tags: [v1, v2], startup: 2s }]
  objects:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: surge }
      spec:
        replicas: 3
        strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
        selector: { matchLabels: { app: surge } }
        template:
          metadata: { labels: { app: surge } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: lean }
      spec:
        replicas: 3
        strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
        revisionHistoryLimit: 0
        selector: { matchLabels: { app: lean } }
        template:
          metadata: { labels: { app: lean } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: recreate }
      spec:
        replicas: 2
        strategy: { type: Recreate }
        selector: { matchLabels: { app: recreate } }
        template:
          metadata: { labels: { app: recreate } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: careful }
      spec:
        replicas: 1
        minReadySeconds: 20
        selector: { matchLabels: { app: careful } }
        template:
          metadata: { labels: { app: careful } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: store }
      spec:
        replicas: 3
        serviceName: store
        volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]
        selector: { matchLabels: { app: store } }
        template:
          metadata: { labels: { app: store } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
