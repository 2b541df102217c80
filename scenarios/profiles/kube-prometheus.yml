# Job names and target labels of kube-prometheus and its Helm chart.
#
# Each etcd member has its own pod label, as in a cluster with static etcd pods. Rules that
# aggregate over members need `without (instance, pod)`. See docs/alerts/names.md.
scrape_interval: 30s
evaluation_interval: 30s
static_targets: false
labels:
  region: ""
  namespace: ${namespace}
  service: ${job}
  pod: ${pod}
  container: ${container}
  endpoint: metrics
jobs:
  node:
    job_name: node-exporter
    scrape_interval: 15s
    labels:
      instance: ${node}
      namespace: monitoring
      pod: node-exporter-${node}
      container: kube-rbac-proxy
      endpoint: https
  etcd:
    job_name: kube-etcd
    labels:
      namespace: kube-system
      container: ""
      endpoint: http-metrics
  # Its series carry the namespace and pod of the objects that they describe.
  kube-state-metrics:
    honor_labels: true
    labels:
      namespace: ""
      service: ""
      pod: ""
      container: kube-rbac-proxy-main
      endpoint: ""
  # The kubernetes-mixin selects job="cadvisor". For the rules of kube-prometheus itself, extend this
  # profile with `jobs: { cadvisor: kubelet }`.
  kubelet:
    labels:
      namespace: kube-system
      service: kubelet
      pod: ""
      container: ""
      endpoint: https-metrics
      node: ${node}
      metrics_path: /metrics
  cadvisor:
    labels:
      namespace: kube-system
      service: kubelet
      pod: ""
      container: ""
      endpoint: https-metrics
      node: ${node}
      metrics_path: /metrics/cadvisor
