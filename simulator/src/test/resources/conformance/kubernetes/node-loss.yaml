name: node-loss
duration: 10m
topology: { nodes: [{ role: kubernetes, count: 3 }] }
kubernetes:
  namespace: shop
  images: [{ name: worker, tags: [v1, v2], startup: 2s }]
  objects:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: hasty }
      spec:
        replicas: 0
        selector: { matchLabels: { app: hasty } }
        template:
          metadata: { labels: { app: hasty } }
          spec:
            tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 40 }]
            containers: [{ name: main, image: shop/worker:v1 }]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: patient }
      spec:
        replicas: 0
        selector: { matchLabels: { app: patient } }
        template:
          metadata: { labels: { app: patient } }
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
            tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 40 }]
            containers: [{ name: main, image: shop/worker:v1 }]
    - apiVersion: v1
      kind: Service
      metadata: { name: patient }
      spec: { selector: { app: patient }, ports: [{ port: 80 }] }
