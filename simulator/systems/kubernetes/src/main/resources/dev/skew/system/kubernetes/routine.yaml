# Harmless things that clusters have; `at` refers to plan.yaml. FaultCatalog describes the format.

# Added objects are named `extra`, so a rule that names a workload does not see them. In the built-in
# cluster they join the namespace that rules adopt, without its quota. In a team's own cluster they get
# another namespace, because its description is the truth about its own.
- name: no-limits
  on: kubernetes
  at: kubernetes
  variants: &places
    - systems: built-in
      in: default
      prepare: chaos kube publish --image extra:v1 && chaos kube delete --object resourcequota/pods
    - systems: own
      in: extra
      prepare: &elsewhere >-
        chaos kube publish --image extra:v1
        && chaos kube apply --manifest '{apiVersion: v1, kind: Namespace, metadata: {name: extra}}'
  description: a container has no limits
  command: >-
    ${prepare} && chaos kube apply --namespace ${in} --manifest '{apiVersion: apps/v1, kind: Deployment, metadata: {name: extra},
    spec: {selector: {matchLabels: {app: extra}}, template: {metadata: {labels: {app: extra}}, spec: {tolerations: [{operator: Exists}],
    containers: [{name: extra, image: "registry.example/extra:v1", resources: {requests: {cpu: 20m, memory: 32Mi}}}]}}}}'
  perWeek: 1
  standing: true
  logic: true
  aims: [{ metric: container_memory_.*|container_cpu_usage_seconds_total, when: rises }]
  spares: [{ metric: kube_pod_container_resource_limits|container_spec_.*, when: absent }]
- name: pinned-autoscaler
  on: kubernetes
  at: kubernetes
  variants: *places
  description: the minimum of an autoscaler equals its maximum
  command: >-
    ${prepare} && chaos kube apply --namespace ${in} --manifest '{apiVersion: apps/v1, kind: Deployment, metadata: {name: extra},
    spec: {replicas: 2, selector: {matchLabels: {app: extra}}, template: {metadata: {labels: {app: extra}}, spec: {tolerations: [{operator: Exists}],
    containers: [{name: extra, image: "registry.example/extra:v1", resources: {requests: {cpu: 20m, memory: 32Mi}}}]}}}}'
    && sleep 45s && chaos kube apply --namespace ${in} --manifest '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler,
    metadata: {name: extra}, spec: {scaleTargetRef: {kind: Deployment, name: extra}, minReplicas: 2, maxReplicas: 2}}'
  buildUp: 1m
  perWeek: 1
  standing: true
  logic: true
  aims: [{ metric: kube_horizontalpodautoscaler_status_(current|desired)_replicas }]
# Ten pods of each kind are replaced one at a time, and each takes 100s to become ready.
- name: long-rollout
  on: kubernetes
  at: kubernetes
  variants: *places
  description: a rollout replaces one of ten pods at a time for 17m
  command: >-
    ${prepare} && chaos kube apply --namespace ${in} --manifest '{apiVersion: apps/v1, kind: Deployment, metadata: {name: extra},
    spec: {replicas: 10, strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}},
    selector: {matchLabels: {app: extra}}, template: {metadata: {labels: {app: extra}}, spec: {tolerations: [{operator: Exists}],
    containers: [{name: extra, image: "registry.example/extra:v1"}]}}}}'
    && chaos kube apply --namespace ${in} --manifest '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: extra},
    spec: {replicas: 10, podManagementPolicy: Parallel,
    selector: {matchLabels: {app: extra-set}}, template: {metadata: {labels: {app: extra-set}}, spec: {tolerations: [{operator: Exists}],
    containers: [{name: extra, image: "registry.example/extra:v1"}]}}}}'
    && sleep 30s && chaos kube patch --namespace ${in} --object deployment/extra
    --patch '{spec: {template: {spec: {containers: [{name: extra, readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 100}}]}}}}'
    && chaos kube patch --namespace ${in} --object statefulset/extra
    --patch '{spec: {template: {spec: {containers: [{name: extra, readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 100}}]}}}}'
  perWeek: 1
  lasts: 20m
  logic: true
  aims:
    - { metric: kube_(deployment|statefulset)_status_replicas(_.*)? }
    - { metric: kube_statefulset_status_.*_revision }

# Few namespaces have these two, so only rules for the whole cluster see them.
- name: scaled-to-zero
  on: kubernetes
  at: kubernetes
  variants: [{ prepare: *elsewhere }]
  description: a deployment is scaled to zero on purpose
  command: >-
    ${prepare} && chaos kube apply --namespace extra --manifest '{apiVersion: apps/v1, kind: Deployment, metadata: {name: extra},
    spec: {replicas: 0, selector: {matchLabels: {app: extra}}, template: {metadata: {labels: {app: extra}},
    spec: {containers: [{name: extra, image: "registry.example/extra:v1"}]}}}}'
  perWeek: 1
  standing: true
  logic: true
  aims: [{ metric: kube_deployment_status_replicas_(available|ready), when: falls }]
- name: zero-quota
  on: kubernetes
  at: kubernetes
  variants: [{ prepare: *elsewhere }]
  description: a quota of 0 forbids a resource
  command: >-
    ${prepare} && chaos kube apply --namespace extra
    --manifest '{apiVersion: v1, kind: ResourceQuota, metadata: {name: extra}, spec: {hard: {pods: "0"}}}'
  perWeek: 1
  standing: true
  logic: true
  aims: [{ metric: kube_resourcequota, selects: { type: used, resource: pods } }]

# The built-in cron job keeps the job for over an hour, as one does that runs rarely.
- name: job-retry
  on: cronjob
  at: report
  needs: retries
  variants: &retry
    - systems: built-in
      prepare: "chaos kube patch --object cronjob/report --patch '{spec: {successfulJobsHistoryLimit: 20}}' &&"
    - { systems: own, prepare: "" }
  description: a job succeeds on its second attempt
  command: &retried >-
    ${prepare} chaos kube trigger --object ${object}${namespace} --job ${workload}-retry
    && chaos kube kill --object ${object}${namespace} --after 0s --once --duration ${duration}
  perWeek: 1
  lasts: 2m
  logic: true
  aims: [{ metric: kube_job_status_failed }]
- name: old-failed-pod
  on: cronjob
  at: report
  needs: retries
  variants: *retry
  description: the failed pod of a job that has succeeded is kept
  command: *retried
  perWeek: 1
  lasts: 2m
  logic: true
  aims: [{ metric: kube_pod_status_phase, selects: { phase: Failed } }]
  spares: [{ metric: kube_pod_status_phase, selects: { phase: Failed }, rejects: { phase: Pending } }]

- name: node-maintenance
  on: kubernetes
  at: kubernetes
  needs: second
  description: a drained node is down for maintenance for 18m
  command: chaos kube drain --nodes ${first} --duration 21m && sleep 90s && chaos node crash --nodes ${first} --duration 18m
  perWeek: 0.25
  lasts: 21m
  logic: true
  aims: [{ metric: kube_node_status_condition, selects: { condition: Ready } }]
  spares: [{ metric: kube_node_spec_unschedulable }]

- name: second-kube-state-metrics
  on: system
  at: system
  description: two instances of kube-state-metrics are scraped
  command: chaos scrape duplicate --duration ${duration}
  perWeek: 0.25
  lasts: 2m
  errorsOnly: true
  aims: [{ job: kube-state-metrics }]
- name: container-restart
  on: workload pods
  at: web
  description: cAdvisor's series of a restarted container and of its successor are both visible
  command: >-
    chaos scrape linger --duration ${duration}
    && sleep 10s && chaos kube kill --object ${object}${namespace} --once --duration 1m
  perWeek: 1
  lasts: 2m
  errorsOnly: true
  aims: [{ job: cadvisor, metric: container_.* }]
