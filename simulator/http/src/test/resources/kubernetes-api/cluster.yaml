# Each kind, in the short forms that only a scenario may use. The faults begin after a minute.
name: every-kind
duration: 10m
topology: { nodes: [{ role: kubernetes, count: 3 }] }
services:
  graph:
    - { name: edge, ingress: { host: shop.example, routes: [{ path: /, to: web }] } }
    - { name: web }
kubernetes:
  images: [{ name: report, runs: 10s }]
  objects:
    - { kind: Deployment, metadata: { name: edge } }
    - kind: Deployment
      metadata: { name: web, labels: { tier: 1 } }
      spec:
        replicas: 2
        template:
          spec:
            topologySpreadConstraints: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { tier: 1 } } }]
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }
            containers:
              - resources: { requests: { cpu: 0.5 }, limits: { cpu: 1, memory: 256Mi } }
    - kind: StatefulSet
      metadata: { name: store }
      spec:
        volumeClaimTemplates: [{ metadata: { name: data }, spec: { resources: { requests: { storage: 1Gi } } } }]
    - { kind: CronJob, metadata: { name: report }, spec: { schedule: "* * * * *", jobTemplate: { spec: { backoffLimit: 1 } } } }
    - kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec: { scaleTargetRef: { name: web }, minReplicas: 2, maxReplicas: 3, targetCPUUtilizationPercentage: 60 }
    - kind: HorizontalPodAutoscaler
      metadata: { name: edge }
      spec: { scaleTargetRef: { name: edge }, maxReplicas: 2, metrics: [{ resource: { name: cpu, target: { averageUtilization: 50 } } }] }
    - { kind: PodDisruptionBudget, metadata: { name: web }, spec: { minAvailable: 2, selector: { matchLabels: { app: web } } } }
    - { kind: ResourceQuota, metadata: { name: pods }, spec: { hard: { pods: 20 } } }
    - { kind: Service, metadata: { name: unused }, spec: { selector: { app: none }, ports: [{ port: 80 }] } }
    - { kind: ConfigMap, metadata: { name: settings }, data: { size: 3, fast: true } }
    - { kind: Secret, metadata: { name: key }, stringData: { pin: 1234 } }
timeline:
  - { at: 70s, fault: chaos kube break --object deployment/edge --with wrong-image }
  - { at: 70s, fault: chaos kube break --object deployment/web --with leaking-image --amount 30Mi }
  - { at: 70s, fault: chaos kube break --object cronjob/report --with crashing-image }
  - { at: 70s, fault: chaos kube scale --object statefulset/store --replicas 3 }
  - { at: 2m, fault: chaos node crash --kind power --nodes kubernetes-0 }
  - { at: 3m, fault: chaos kube drain --nodes kubernetes-1 }
