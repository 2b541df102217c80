# Harmless things that clusters have; `at` refers to plan.yaml.
# RoutineCatalog describes the format, and KubernetesRoutines causes the events.

- name: no-limits
  on: kubernetes
  at: kubernetes
  perWeek: 1
  blame: logic
  aims: [{ metric: container_memory_.*|container_cpu_usage_seconds_total, when: rises }]
  spares: [{ metric: kube_pod_container_resource_limits|container_spec_.*, when: absent }]

- name: pinned-autoscaler
  on: kubernetes
  at: kubernetes
  buildUp: 1m
  perWeek: 1
  blame: logic
  aims: [{ metric: kube_horizontalpodautoscaler_status_(current|desired)_replicas }]

- name: long-rollout
  on: kubernetes
  at: kubernetes
  perWeek: 1
  lasts: 20m
  blame: logic
  aims:
    - { metric: kube_(deployment|statefulset)_status_replicas(_.*)? }
    - { metric: kube_statefulset_status_.*_revision }

- name: scaled-to-zero
  on: kubernetes
  at: kubernetes
  perWeek: 1
  blame: logic
  aims: [{ metric: kube_deployment_status_replicas_(available|ready), when: falls }]

- name: zero-quota
  on: kubernetes
  at: kubernetes
  perWeek: 1
  blame: logic
  aims: [{ metric: kube_resourcequota, selects: { type: used, resource: pods } }]

- name: job-retry
  on: cronjob
  at: report
  perWeek: 1
  lasts: 2m
  blame: logic
  aims: [{ metric: kube_job_status_failed }]

- name: old-failed-pod
  on: cronjob
  at: report
  perWeek: 1
  lasts: 2m
  blame: logic
  aims: [{ metric: kube_pod_status_phase, selects: { phase: Failed } }]
  spares: [{ metric: kube_pod_status_phase, selects: { phase: Failed }, rejects: { phase: Pending } }]

- name: node-maintenance
  on: kubernetes
  at: kubernetes
  perWeek: 0.25
  lasts: 21m
  blame: logic
  aims: [{ metric: kube_node_status_condition, selects: { condition: Ready } }]
  spares: [{ metric: kube_node_spec_unschedulable }]

- name: second-kube-state-metrics
  on: system
  at: system
  perWeek: 0.25
  lasts: 2m
  blame: errors
  aims: [{ job: kube-state-metrics }]

- name: container-restart
  on: workload pods
  at: web
  perWeek: 1
  lasts: 2m
  blame: errors
  aims: [{ job: cadvisor, metric: container_.* }]
