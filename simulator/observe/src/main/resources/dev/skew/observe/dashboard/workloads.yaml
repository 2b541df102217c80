# The replicas, containers, jobs, volumes and nodes of a container cluster.
title: Workloads
systems: kubernetes
panels:
  - id: replicas
    title: Replicas
    row: "{namespace}/{deployment statefulset}"
    queries:
      - title: desired
        query: |-
          max by (namespace, deployment, statefulset)
            (kube_deployment_spec_replicas or kube_statefulset_replicas)
      - title: up to date
        query: |-
          max by (namespace, deployment, statefulset)
            (kube_deployment_status_replicas_updated or kube_statefulset_status_replicas_updated)
      - title: ready
        unit: share
        limits: warn below 1, page 0.5
        query: |-
          max by (namespace, deployment, statefulset)
            (kube_deployment_status_replicas_ready or kube_statefulset_status_replicas_ready)
          / (max by (namespace, deployment, statefulset)
            (kube_deployment_spec_replicas or kube_statefulset_replicas) > 0)
      - title: rollout stuck
        limits: warn above 0, alert 0
        query: |-
          max by (namespace, deployment)
            (kube_deployment_status_condition{condition="Progressing", status="false"})

  - id: pod-problems
    title: Pods That Do Not Run
    optional: true
    row: "{namespace}/{reason}"
    queries:
      - title: count
        limits: warn above 0
        query: |-
          sum by (namespace, reason) (kube_pod_container_status_waiting_reason{reason!="ContainerCreating"}
            or kube_pod_status_reason == 1
            or label_replace(kube_pod_status_unschedulable, "reason", "Unschedulable", "", ""))

  - id: containers
    title: Containers
    target: shares are those of the highest pod
    optional: true
    row: "{namespace}/{container}"
    unit: share
    queries:
      - title: restarts (1h)
        unit: count
        limits: warn above 0
        query: round(sum by (namespace, container) (increase(kube_pod_container_status_restarts_total[1h])))
      - title: CPU of request
        query: |-
          max by (namespace, container) (max by (namespace, pod, container) (rate(container_cpu_usage_seconds_total{container!=""}[2m]))
            / max by (namespace, pod, container) (kube_pod_container_resource_requests{resource="cpu"}))
      - title: CPU of limit
        query: |-
          max by (namespace, container) (max by (namespace, pod, container) (rate(container_cpu_usage_seconds_total{container!=""}[2m]))
            / max by (namespace, pod, container) (kube_pod_container_resource_limits{resource="cpu"}))
      - title: throttled
        limits: warn above 0.25
        query: |-
          max by (namespace, container) (rate(container_cpu_cfs_throttled_periods_total{container!=""}[2m])
            / (rate(container_cpu_cfs_periods_total[2m]) > 0))
      - title: memory of request
        query: |-
          max by (namespace, container) (max by (namespace, pod, container) (container_memory_working_set_bytes{container!=""})
            / max by (namespace, pod, container) (kube_pod_container_resource_requests{resource="memory"}))
      - title: memory of limit
        limits: warn above 0.85, alert 0.95
        query: |-
          max by (namespace, container) (max by (namespace, pod, container) (container_memory_working_set_bytes{container!=""})
            / max by (namespace, pod, container) (kube_pod_container_resource_limits{resource="memory"}))

  - id: autoscalers
    title: Autoscalers
    optional: true
    row: "{namespace}/{horizontalpodautoscaler}"
    queries:
      - title: min
        query: max by (namespace, horizontalpodautoscaler) (kube_horizontalpodautoscaler_spec_min_replicas)
      - title: desired
        query: max by (namespace, horizontalpodautoscaler) (kube_horizontalpodautoscaler_status_desired_replicas)
      - title: max
        query: max by (namespace, horizontalpodautoscaler) (kube_horizontalpodautoscaler_spec_max_replicas)
      - title: use of target
        unit: share
        limits: warn above 1.1
        query: |-
          max by (namespace, horizontalpodautoscaler) (kube_horizontalpodautoscaler_status_target_metric
            / kube_horizontalpodautoscaler_spec_target_metric)

  - id: cron-jobs
    title: Cron Jobs
    optional: true
    row: "{namespace}/{cronjob}"
    queries:
      - title: active
        query: max by (namespace, cronjob) (kube_cronjob_status_active)
      - title: suspended
        limits: warn above 0
        query: max by (namespace, cronjob) (kube_cronjob_spec_suspend)
      - title: since success
        unit: seconds
        query: time() - max by (namespace, cronjob) (kube_cronjob_status_last_successful_time)
      - title: failed jobs
        limits: warn above 0
        query: |-
          sum by (namespace, cronjob) (kube_job_failed{condition="true"} * on (namespace, job_name)
            group_left (cronjob) label_replace(kube_job_owner{owner_kind="CronJob"}, "cronjob", "$1", "owner_name", "(.+)"))

  - id: volumes
    title: Volumes
    optional: true
    row: "{namespace}/{persistentvolumeclaim}"
    unit: share
    limits: warn above 0.85, alert 0.95
    queries:
      - title: space used
        query: |-
          max by (namespace, persistentvolumeclaim)
            (kubelet_volume_stats_used_bytes / kubelet_volume_stats_capacity_bytes)
      - title: inodes used
        query: |-
          max by (namespace, persistentvolumeclaim)
            (kubelet_volume_stats_inodes_used / kubelet_volume_stats_inodes)

  - id: quotas
    title: Quotas
    optional: true
    row: "{namespace}/{resourcequota resource}"
    queries:
      - title: used
        unit: share
        limits: warn above 0.85, alert 0.95
        query: |-
          max by (namespace, resourcequota, resource) (kube_resourcequota{type="used"})
          / (max by (namespace, resourcequota, resource) (kube_resourcequota{type="hard"}) > 0)

  - id: nodes
    title: Nodes
    optional: true
    row: "{node}"
    queries:
      - title: not ready
        limits: warn above 0, alert 0
        query: 1 - max by (node) (kube_node_status_condition{condition="Ready", status="true"})
      - title: pressure
        limits: warn above 0
        query: max by (node) (kube_node_status_condition{condition!="Ready", status="true"})
      - title: cordoned
        query: max by (node) (kube_node_spec_unschedulable)
      - title: CPU requested
        unit: share
        query: |-
          sum by (node) (kube_pod_container_resource_requests{resource="cpu"}
            and on (namespace, pod) kube_pod_status_phase{phase=~"Pending|Running"} == 1)
          / sum by (node) (kube_node_status_allocatable{resource="cpu"})
      - title: memory requested
        unit: share
        query: |-
          sum by (node) (kube_pod_container_resource_requests{resource="memory"}
            and on (namespace, pod) kube_pod_status_phase{phase=~"Pending|Running"} == 1)
          / sum by (node) (kube_node_status_allocatable{resource="memory"})
