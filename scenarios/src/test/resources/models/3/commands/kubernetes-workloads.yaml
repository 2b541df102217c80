name: kubernetes-workloads
duration: 6m
start: 2026-01-06T10:00:00Z
topology:
  nodes:
    - { role: kubernetes, count: 3 }
    - { role: service, service: gateway }
    - { role: service, service: payments }
    - { role: client }
services:
  graph:
    # Outside the cluster. It lets rules on requests notice an outage of web.
    - { name: gateway, work: 1ms, ingress: { host: example.com, routes: [{ path: /, to: web }] } }
    - { name: web, endpoints: [{ name: GET /, calls: [payments] }] }
    - { name: payments, external: { rateLimit: 20/s } }
  edges:
    - { from: web, to: payments, retry: { attempts: 0 } }
kubernetes:
  images:
    - { name: web, cpu: 100m }
    - { name: store, memory: 16Mi, stores: 2Gi }
    - { name: report, memory: 16Mi, runs: 20s }
  objects:
    - kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 3
        template:
          spec:
            containers:
              - env: [{ name: TOKEN, valueFrom: { secretKeyRef: { name: web, key: token } } }]
                resources: { requests: { cpu: 200m, memory: 192Mi }, limits: { cpu: "1", memory: 256Mi } }
                readinessProbe: &probe { httpGet: { path: /healthz, port: 8080 } }
    # The other workloads are small, so that sums over the namespace follow web.
    - kind: StatefulSet
      metadata: { name: store }
      spec:
        replicas: 3
        template:
          spec:
            containers:
              - resources: &small { requests: { cpu: 20m, memory: 24Mi }, limits: { cpu: 100m, memory: 32Mi } }
                readinessProbe: *probe
        volumeClaimTemplates: [{ metadata: { name: data }, spec: { resources: { requests: { storage: 10Gi } } } }]
    - kind: CronJob
      metadata: { name: report }
      spec:
        schedule: "*/5 * * * *"
        concurrencyPolicy: Forbid
        # Failed jobs stay, as they do if a cron job runs rarely.
        failedJobsHistoryLimit: 60
        jobTemplate: { spec: { backoffLimit: 2, template: { spec: { containers: [{ resources: *small }] } } } }
    - { kind: Secret, metadata: { name: web }, stringData: { token: example } }
    # Each limit admits 22 more pods of the size of web.
    - kind: ResourceQuota
      metadata: { name: pods }
      spec:
        hard: { pods: "28", cpu: 5060m, memory: 4872Mi, requests.cpu: 5060m, requests.memory: 4872Mi, limits.cpu: 25300m, limits.memory: 6496Mi }
    - { kind: PodDisruptionBudget, metadata: { name: web }, spec: { maxUnavailable: 1, selector: { matchLabels: { app: web } } } }
    - kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec: { scaleTargetRef: { kind: Deployment, name: web }, minReplicas: 3, maxReplicas: 6 }
workloads:
  - name: shop
    target: services
    start: 5s
    open: { rate: 1/s, sessions: 20 }
    requests: { timeout: 5s, retries: 1 }
