topology:
  nodes:
    - { role: kubernetes, count: 3 }
    - { role: client }
services:
  graph:
    - { name: api-gw, endpoints: [{ name: GET /, calls: [svc-order] }] }
    - { name: svc-order }
  edges:
    - { from: api-gw, to: svc-order, retry: { attempts: 0 } }
kubernetes:
  images:
    - { name: worker, cpu: 100m }
    - { name: store, stores: 2Gi }
    - { name: report, runs: 20s }
  objects:
    - kind: Deployment
      metadata: { name: api-gw }
      spec:
        replicas: 3
        template:
          spec:
            containers:
              - env: [{ name: TOKEN, valueFrom: { secretKeyRef: { name: api-gw, key: token } } }]
                resources: &resources { requests: { cpu: 200m, memory: 192Mi }, limits: { cpu: "1", memory: 256Mi } }
                readinessProbe: &probe { httpGet: { path: /healthz, port: 8080 } }
    - kind: Deployment
      metadata: { name: svc-order }
      spec: { replicas: 2, template: &pod { spec: { containers: [{ resources: *resources, readinessProbe: *probe }] } } }
    - { kind: Deployment, metadata: { name: worker }, spec: { template: *pod } }
    - kind: StatefulSet
      metadata: { name: store }
      spec:
        replicas: 3
        template: *pod
        volumeClaimTemplates: [{ metadata: { name: data }, spec: { resources: { requests: { storage: 10Gi } } } }]
    - kind: CronJob
      metadata: { name: report }
      spec: { schedule: "*/5 * * * *", concurrencyPolicy: Forbid, jobTemplate: { spec: { backoffLimit: 2 } } }
    - { kind: Secret, metadata: { name: api-gw }, stringData: { token: example } }
    - { kind: ResourceQuota, metadata: { name: pods }, spec: { hard: { pods: "40" } } }
    - { kind: PodDisruptionBudget, metadata: { name: api-gw }, spec: { maxUnavailable: 1, selector: { matchLabels: { app: api-gw } } } }
    - kind: HorizontalPodAutoscaler
      metadata: { name: svc-order }
      spec: { scaleTargetRef: { kind: Deployment, name: svc-order }, minReplicas: 2, maxReplicas: 4 }
workloads:
  - name: shop
    target: services
    start: 5s
    open: { rate: 1/s, sessions: 20 }
    requests: { timeout: 5s, retries: 1 }
