# Usual corrections of rules on clusters. Rewrite describes the format.
- why: a container without a limit exports a limit of 0
  find: '\bcontainer_spec_(memory_limit_bytes|cpu_quota)(\{[^}]*\}|\b)(?![\[{])'
  replace: ($0 > 0)
- why: an autoscaler whose minimum is its maximum cannot scale
  find: \bkube_horizontalpodautoscaler_spec_max_replicas\b
  guard: >-
    unless on (namespace, horizontalpodautoscaler)
    kube_horizontalpodautoscaler_spec_max_replicas == kube_horizontalpodautoscaler_spec_min_replicas
- why: kube_job_status_failed counts failed attempts, not failed jobs
  find: '\bkube_job_status_failed(\{([^}]*)\}|\b)'
  replace: 'kube_job_failed{condition="true", $2}'
- why: the failed pods of a job stay after it has succeeded or been reported
  find: \bkube_pod_(status_phase|status_ready|container_status_ready)\b
  guard: unless on (namespace, pod) kube_pod_owner{owner_kind="Job"}
- why: a rollout that makes progress is not stuck
  find: \bkube_deployment_status_replicas\w*
  guard: unless on (namespace, deployment) changes(kube_deployment_status_replicas_updated[5m]) > 0
  delay: 5m
- why: a rollout that makes progress is not stuck
  find: \bkube_deployment_status_replicas\w*
  guard: unless on (namespace, deployment) changes(kube_deployment_status_replicas_updated[10m]) > 0
  delay: 10m
- why: a cordoned node is in maintenance
  find: \bkube_node_(status_condition|spec_taint)\b
  guard: unless on (node) kube_node_spec_unschedulable == 1
- why: the reason changes at each new attempt, and attempts are up to 5m apart
  find: '(?<!_over_time\()\bkube_pod_container_status_(waiting|terminated)_reason(\{[^}]*\}|\b)(?![\[{])'
  replace: max_over_time($0[6m])
- why: a rollout that makes progress is not stuck
  find: \bkube_statefulset_status_(replicas\w*|\w+_revision)
  guard: unless on (namespace, statefulset) changes(kube_statefulset_status_replicas_updated[5m]) > 0
  delay: 5m
- why: a deployment can be scaled to zero on purpose
  find: '\bkube_deployment_status_replicas_(available|ready)(\{[^}]*\})?\)? (== 0|< 1)'
  guard: unless on (namespace, deployment) kube_deployment_spec_replicas == 0
- why: a quota of 0 forbids a resource
  find: '\bkube_resourcequota\{[^}]*type="hard"[^}]*\}(?! > 0|\[)'
  replace: ($0 > 0)
