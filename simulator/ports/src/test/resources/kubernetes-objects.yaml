# A healthy cluster with one object of each kind. ExampleSeriesIT lists what it exports.
name: kubernetes-objects
duration: 100s
topology:
  nodes: [{ role: kubernetes, count: 2 }, { role: client }]
services:
  graph: [{ name: web, work: 5ms }]
workloads:
  - { name: users, target: services, open: { rate: 4/s }, mix: { read: 1 }, start: 2s }
kubernetes:
  images:
    - { name: web, tags: [v2.2.0] }
    - { name: report, runs: 40s }
    - { name: store, writes: 1Ki }
  objects:
    - kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 2
        template:
          spec:
            containers:
              - resources: { requests: { cpu: 200m, memory: 256Mi }, limits: { cpu: 1, memory: 512Mi } }
    - kind: StatefulSet
      metadata: { name: store }
      spec:
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], storageClassName: standard, resources: { requests: { storage: 1Gi } } }
    - kind: CronJob
      metadata: { name: report }
      spec: { schedule: "* * * * *", jobTemplate: { spec: { activeDeadlineSeconds: 600 } } }
    - kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec: { scaleTargetRef: { kind: Deployment, name: web }, minReplicas: 2, maxReplicas: 4 }
    - kind: PodDisruptionBudget
      metadata: { name: web }
      spec: { minAvailable: 1, selector: { matchLabels: { app: web } } }
    - { kind: ResourceQuota, metadata: { name: pods }, spec: { hard: { pods: 20 } } }
    - kind: ResourceQuota
      metadata: { name: compute, namespace: other }
      spec: { hard: { cpu: 2, memory: 2Gi, requests.cpu: 2, requests.memory: 2Gi, limits.cpu: 4, limits.memory: 4Gi } }
