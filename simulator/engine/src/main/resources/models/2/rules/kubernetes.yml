# Alerts on kube-state-metrics. Only a deployment without pods pages: the rules of hosts and of each
# system page for the other failures.
groups:
- name: kubernetes
  interval: 30s
  rules:
  # The waiting reason disappears while the container runs, so look back over its restarts.
  - alert: PodCrashLooping
    expr: |
      max_over_time(kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"}[3m]) == 1
      and ignoring (reason) increase(kube_pod_container_status_restarts_total[10m]) > 2
    for: 1m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Pod {{ $labels.pod }} keeps crashing"
      remedy: find the last exit reason with kubectl describe pod
  - alert: PodOOMKilled
    expr: |
      kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1
      and ignoring (reason) increase(kube_pod_container_status_restarts_total[10m]) > 0
    for: 30s
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Pod {{ $labels.pod }} was killed for lack of memory"
      remedy: fix the leak or add memory
  - alert: PodNotReady
    expr: kube_pod_status_ready{condition="false"} == 1
    for: 5m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Pod {{ $labels.pod }} is not ready"
      remedy: check its node, then delete the pod
  - alert: DeploymentDown
    expr: kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0
    for: 2m
    labels: {severity: page, team: services}
    annotations:
      summary: "Deployment {{ $labels.deployment }} has no available pod"
      remedy: restore its pods
  - alert: StatefulSetMajorityNotReady
    expr: kube_statefulset_status_replicas_ready / kube_statefulset_replicas <= 0.5
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Only {{ $value | humanizePercentage }} of the pods of {{ $labels.statefulset }} are ready"
      remedy: restore its pods
  # A cordoned node is under maintenance.
  - alert: NodeNotReady
    expr: |
      kube_node_status_condition{condition="Ready", status="true"} == 0
      and on (node) kube_node_spec_unschedulable == 0
    for: 3m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Node {{ $labels.node }} is not ready"
      remedy: restart or replace the machine
  - alert: NodeUnderPressure
    expr: kube_node_status_condition{condition=~"MemoryPressure|DiskPressure", status="true"} == 1
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Node {{ $labels.node }} reports {{ $labels.condition }}"
      remedy: free memory or disk space
