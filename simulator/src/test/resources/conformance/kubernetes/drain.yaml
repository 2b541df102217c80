name: drain
duration: 10m
topology: { nodes: [{ role: kubernetes, count: 3 }] }
kubernetes:
  namespace: shop
  images: [{ name: worker, tags: [v1, v2], startup: 2s }]
  objects:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: apart }
      spec:
        replicas: 3
        selector: { matchLabels: { app: apart } }
        template:
          metadata: { labels: { app: apart } }
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: apart } } }
            containers: [{ name: main, image: shop/worker:v1 }]
    - apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: apart }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: apart } } }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: single }
      spec:
        replicas: 0
        selector: { matchLabels: { app: single } }
        template:
          metadata: { labels: { app: single } }
          spec: { containers: [{ name: main, image: shop/worker:v1 }] }
    - apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: single }
      spec: { minAvailable: 1, selector: { matchLabels: { app: single } } }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: half }
      spec:
        replicas: 0
        selector: { matchLabels: { app: half } }
        template:
          metadata: { labels: { app: half } }
          spec:
            nodeSelector: { kubernetes.io/hostname: kubernetes-2 }
            containers: [{ name: main, image: shop/worker:v1 }]
    - apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: half }
      spec: { minAvailable: 50%, selector: { matchLabels: { app: half } } }
