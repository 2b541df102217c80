# Alerts on kube-state-metrics, cAdvisor and the kubelet. Only a deployment or a service without pods
# pages: the rules of hosts and of each system page for the other failures.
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
    expr: |
      kube_pod_status_ready{condition="false"} == 1
      unless on (namespace, pod) kube_pod_status_phase{phase=~"Succeeded|Failed"} == 1
    for: 5m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Pod {{ $labels.pod }} is not ready"
      remedy: check its events and its node with kubectl describe pod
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
- name: kubernetes-workloads
  interval: 30s
  rules:
  - alert: PodCannotStart
    expr: |
      max by (namespace, pod, container) (
        kube_pod_container_status_waiting_reason{reason=~"ErrImagePull|ImagePullBackOff|CreateContainerConfigError"}
      ) == 1
    for: 2m
    labels: {severity: warn, team: services}
    annotations:
      summary: "Pod {{ $labels.pod }} lacks its image or its configuration"
      remedy: read its events with kubectl describe pod, then roll back
  - alert: PodUnschedulable
    expr: kube_pod_status_unschedulable == 1
    for: 3m
    labels: {severity: warn, team: services}
    annotations:
      summary: "No node can take pod {{ $labels.pod }}"
      remedy: lower its requests, or restore the missing nodes
  - alert: RolloutStuck
    expr: kube_deployment_status_condition{condition="Progressing", status="false"} == 1
    for: 1m
    labels: {severity: warn, team: services}
    annotations:
      summary: "The rollout of {{ $labels.deployment }} has exceeded its deadline"
      remedy: roll back with kubectl rollout undo
  - alert: ContainerThrottled
    expr: |
      rate(container_cpu_cfs_throttled_periods_total{container!=""}[2m])
      / rate(container_cpu_cfs_periods_total{container!=""}[2m]) > 0.5
    for: 3m
    labels: {severity: warn, team: services}
    annotations:
      summary: "Pod {{ $labels.pod }} is throttled in {{ $value | humanizePercentage }} of its periods"
      remedy: raise its CPU limit, or roll back a release that needs more
  - alert: QuotaExhausted
    expr: kube_resourcequota{type="used"} >= ignoring (type) (kube_resourcequota{type="hard"} > 0)
    for: 3m
    labels: {severity: warn, team: services}
    annotations:
      summary: "Quota {{ $labels.resourcequota }} admits no more {{ $labels.resource }}"
      remedy: raise the quota, or remove pods
  - alert: AutoscalerAtMaximum
    expr: |
      kube_horizontalpodautoscaler_status_current_replicas == kube_horizontalpodautoscaler_spec_max_replicas
      and kube_horizontalpodautoscaler_spec_max_replicas > kube_horizontalpodautoscaler_spec_min_replicas
    for: 8m
    labels: {severity: warn, team: services}
    annotations:
      summary: "Autoscaler {{ $labels.horizontalpodautoscaler }} cannot add pods"
      remedy: raise maxReplicas, or roll back a release that needs more CPU
  - alert: ServiceWithoutEndpoints
    expr: kube_endpoint_info unless on (namespace, endpoint) kube_endpoint_address{ready="true"}
    for: 2m
    labels: {severity: page, team: services}
    annotations:
      summary: "Service {{ $labels.endpoint }} has no ready pod"
      remedy: compare its selector with the labels of the pods
  # A deleted object has no series, so this resolves after 15 minutes even without a repair.
  - alert: WorkloadMissing
    expr: |
      (max_over_time(kube_deployment_created[15m]) unless kube_deployment_created)
      or (max_over_time(kube_statefulset_created[15m]) unless kube_statefulset_created)
      or (max_over_time(kube_cronjob_created[15m]) unless kube_cronjob_created)
    for: 2m
    labels: {severity: warn, team: services}
    annotations:
      summary: "Workload {{ $labels.deployment }}{{ $labels.statefulset }}{{ $labels.cronjob }} was deleted"
      remedy: apply its manifest again
  # Suits jobs that take less than five minutes.
  - alert: CronJobNotSucceeding
    expr: |
      kube_cronjob_status_last_schedule_time > kube_cronjob_status_last_successful_time
      and changes(kube_cronjob_status_last_successful_time[2m]) == 0
    for: 5m
    labels: {severity: warn, team: services}
    annotations:
      summary: "Cron job {{ $labels.cronjob }} has not succeeded since it was scheduled"
      remedy: read the log of its last job, repair it and run it again
  - alert: CronJobSuspended
    expr: kube_cronjob_spec_suspend == 1
    for: 5m
    labels: {severity: warn, team: services}
    annotations:
      summary: "Cron job {{ $labels.cronjob }} is suspended"
      remedy: resume it, and start the run that it has missed
  - alert: VolumeAlmostFull
    expr: |
      kubelet_volume_stats_used_bytes / kubelet_volume_stats_capacity_bytes > 0.9
      or kubelet_volume_stats_inodes_used / kubelet_volume_stats_inodes > 0.9
    for: 30s
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Claim {{ $labels.persistentvolumeclaim }} has used {{ $value | humanizePercentage }} of its bytes or inodes"
      remedy: expand the claim
  - alert: DrainBlocked
    expr: |
      kube_poddisruptionbudget_status_pod_disruptions_allowed == 0
      and on (namespace) (
        kube_pod_info{created_by_kind=~"ReplicaSet|StatefulSet"} and on (node) kube_node_spec_unschedulable == 1
      )
    for: 5m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Budget {{ $labels.poddisruptionbudget }} allows no eviction while a cordoned node has pods"
      remedy: add a replica, or relax the budget
