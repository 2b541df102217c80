name: every-kind
duration: 10m
topology: { nodes: [{ role: kubernetes, count: 3 }] }
kubernetes:
  namespace: shop
  images: [{ name: worker, tags: [v1, v2], startup: 2s }, { name: quick, tags: [v1], runs: 3s }]
  objects:
    - apiVersion: v1
      kind: ConfigMap
      metadata: { name: settings }
      data: { mode: fast }
    - apiVersion: v1
      kind: Secret
      metadata: { name: database }
      stringData: { password: example }
    - apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] }
    - apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team }
      spec: { hard: { pods: 20 } }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 2
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            nodeSelector: { kubernetes.io/hostname: kubernetes-0 }
            containers: [{ name: main, image: shop/worker:v1, resources: { requests: { cpu: 250m, memory: 128Mi }, limits: { memory: 256Mi } } }]
    - apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec: { minAvailable: 1, selector: { matchLabels: { app: web } } }
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: store }
      spec:
        replicas: 1
        serviceName: store
        volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]
        selector: { matchLabels: { app: store } }
        template:
          metadata: { labels: { app: store } }
          spec:
            nodeSelector: { kubernetes.io/hostname: kubernetes-1 }
            containers: [{ name: main, image: shop/worker:v1 }]
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: store }
      spec: { scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: store }, maxReplicas: 4 }
    - apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate }
      spec:
        template: { spec: { restartPolicy: Never, containers: [{ name: main, image: shop/quick:v1 }] } }
    - apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '0 3 1 1 *'
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: main, image: shop/quick:v1 }] } } }
