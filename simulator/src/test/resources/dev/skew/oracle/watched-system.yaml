name: watched
duration: 10m
history: 1h
topology: { nodes: [{ role: etcd, count: 3 }, { role: kubernetes, count: 2 }, { role: service, service: prober }] }
services:
  graph:
    - { name: edge, ingress: { host: shop.example, certificateExpiresIn: 60d, routes: [{ path: /, to: web }] } }
    - { name: web }
    - { name: prober, probes: [{ url: "https://shop.example/" }] }
kubernetes:
  objects:
    - { kind: Deployment, metadata: { name: edge } }
    - { kind: Deployment, metadata: { name: web }, spec: { replicas: 2 } }
workloads: [{ name: users, target: services, open: { rate: 2/s } }]
monitoring:
  scrape_interval: 10s
  evaluation_interval: 10s
  labels: { team: core, namespace: "${namespace}" }
  jobs:
    etcd:
      job_name: kube-etcd
      metric_relabel_configs:
        - { action: drop, source_labels: [__name__], regex: "grpc_.*" }
        - { source_labels: [__name__], regex: process_start_time_seconds, target_label: __name__, replacement: etcd_started }
        - { action: labeldrop, regex: team }
