name: scheduling
duration: 10m
topology: { nodes: [{ role: kubernetes, count: 3 }] }
kubernetes:
  namespace: shop
  images: [{ name: worker, tags: [v1, v2], startup: 2s }]
  objects:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: cpu }
      spec:
        replicas: 0
        selector: { matchLabels: { app: cpu } }
        template:
          metadata: { labels: { app: cpu } }
          spec: { containers: [{ name: main, image: shop/worker:v1, resources: { requests: { cpu: 3 } } }] }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: memory }
      spec:
        replicas: 0
        selector: { matchLabels: { app: memory } }
        template:
          metadata: { labels: { app: memory } }
          spec: { containers: [{ name: main, image: shop/worker:v1, resources: { requests: { memory: 16Gi } } }] }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: both }
      spec:
        replicas: 0
        selector: { matchLabels: { app: both } }
        template:
          metadata: { labels: { app: both } }
          spec:
            containers: [{ name: main, image: shop/worker:v1, resources: { requests: { cpu: 5, memory: 20Gi } } }]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: ssd }
      spec:
        replicas: 0
        selector: { matchLabels: { app: ssd } }
        template:
          metadata: { labels: { app: ssd } }
          spec:
            nodeSelector: { disk: ssd }
            containers: [{ name: main, image: shop/worker:v1 }]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: apart }
      spec:
        replicas: 0
        selector: { matchLabels: { app: apart } }
        template:
          metadata: { labels: { app: apart } }
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: apart } } }
            containers: [{ name: main, image: shop/worker:v1 }]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: plain }
      spec:
        replicas: 0
        selector: { matchLabels: { app: plain } }
        template:
          metadata: { labels: { app: plain } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: tolerant }
      spec:
        replicas: 0
        selector: { matchLabels: { app: tolerant } }
        template:
          metadata: { labels: { app: tolerant } }
          spec:
            tolerations: [{ key: dedicated, operator: Exists, effect: NoSchedule }]
            containers: [{ name: main, image: shop/worker:v1 }]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: stored }
      spec:
        replicas: 0
        selector: { matchLabels: { app: stored } }
        template:
          metadata: { labels: { app: stored } }
          spec:
            volumes: [{ name: data, persistentVolumeClaim: { claimName: absent } }]
            containers: [{ name: main, image: shop/worker:v1 }]
