# The faults of the plan `kubernetes` of skew tune. FaultCatalog describes the format.
- family: deployment-unavailable
  description: a release with a wrong image takes down ${what} of a deployment
  command: >-
    chaos kube patch --object deployment/web --patch '{"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": ${pods}}}}}'
    && chaos kube break --object deployment/web --with wrong-image --duration ${duration}
  once: true
  sizes:
    - { name: deployment-degraded, what: one of the three pods, pods: 1 }
    - { name: deployment-down, what: all pods, pods: 6, hurtsUsers: true, always: true }
  aims:
    - { metric: kube_deployment_status_replicas_(available|ready)|kube_poddisruptionbudget_status_(current_healthy|pod_disruptions_allowed) }
    - { metric: kube_deployment_status_condition, selects: { condition: Available } }
    - { metric: kube_pod_container_status_running, when: falls }
    - { metric: up, job: service }
- name: deployment-deleted
  description: a deployment is deleted
  command: chaos kube break --object deployment/web --with deletion
  hurtsUsers: true
  blindSpotOf: deployment-down
  aims:
    - { job: service, when: absent }
    - { metric: kube_deployment_.*, when: absent }
  incident:
    on: workload
    story: Someone deleted ${object}.
    check: kubectl get deployments,statefulsets,endpoints
    repair: kubectl apply -f manifests/${type}-${workload}.yaml
- name: endpoints-missing
  description: a service selects no pod
  command: chaos kube break --object deployment/web --with wrong-selector
  hurtsUsers: true
  aims: [{ metric: kube_endpoint_address }, { metric: kube_endpoint_address, when: absent }]
  incident:
    on: workload
    story: The service of ${workload} was edited to select a label that no pod has. The pods were healthy.
    check: |
      kubectl get endpoints
      kubectl describe service ${workload}
    repair: kubectl apply -f manifests/service-${workload}.yaml
- name: namespace-down
  description: the disks of all nodes are full, and no pod is left running
  command: chaos node disk --fault full --nodes role:kubernetes
  hurtsUsers: true
  buildUp: 2m
  aims: [{ metric: kube_pod_status_phase, selects: { phase: Running }, when: falls }]

- name: pod-crash-loop
  description: the pods of a deployment run out of memory 48s after each start
  command: chaos kube break --object deployment/web --with leaking-image --amount 2750Ki
  hurtsUsers: true
  buildUp: 2m
  aims:
    - { metric: kube_pod_container_status_(restarts_total|last_terminated_(exitcode|timestamp)) }
    - { metric: kube_pod_container_status_(last_)?terminated_reason, selects: { reason: OOMKilled } }
    - { metric: kube_pod_container_status_waiting_reason, selects: { reason: CrashLoopBackOff } }
  incident:
    on: workload
    story: A new image of ${workload} leaked memory, so its containers were killed at their limit again and again.
    check: &history |
      kubectl get pods
      kubectl rollout history ${object}
    repair: &undo kubectl rollout undo ${object}
- name: pod-crashing-image
  description: the first pod of a release crashes at its start
  command: chaos kube break --object deployment/web --with crashing-image
  aims:
    - { metric: kube_pod_container_status_(last_)?terminated_reason, selects: { reason: Error } }
    - { metric: kube_pod_container_status_waiting_reason, selects: { reason: CrashLoopBackOff } }
  incident:
    on: workload
    story: A new image of ${workload} crashed at its start, and no readiness probe stopped the rollout.
    check: *history
    repair: *undo
- name: pod-wrong-image
  description: the image of a release does not exist
  command: chaos kube break --object deployment/web --with wrong-image
  choice: start
  aims:
    - { metric: kube_pod_status_phase, selects: { phase: Pending }, rejects: { phase: Running } }
    - { metric: kube_pod_container_status_waiting_reason, selects: { reason: ImagePullBackOff } }
    - { metric: kube_pod_container_status_waiting_reason, selects: { reason: ErrImagePull } }
    - { metric: kube_pod_container_status_waiting|kube_deployment_status_replicas_(unavailable|updated)|kube_replicaset_status_ready_replicas }
- name: deployment-stuck
  description: the first pod of a release fails its readiness probe, and the rollout passes its deadline
  command: chaos kube break --object deployment/web --with readiness-probe
  buildUp: 10m
  aims:
    - { metric: kube_deployment_status_condition, selects: { condition: Progressing } }
    - { metric: kube_pod_(container_)?status_ready }
- name: pod-missing-key
  description: a new variable refers to a key that does not exist
  command: chaos kube break --object deployment/web --with missing-key
  choice: start
  aims: [{ metric: kube_pod_container_status_waiting_reason, selects: { reason: CreateContainerConfigError } }]
- name: pod-unschedulable
  description: a CPU request fits on no node
  command: chaos kube break --object deployment/web --with cpu-request --amount 4200m
  aims: [{ metric: kube_pod_status_(unschedulable|scheduled) }]
- name: pod-not-ready
  description: a pod of a stateful set fails its readiness probe
  command: chaos kube break --object statefulset/store --with readiness-probe
  aims: [{ metric: kube_statefulset_status_(replicas_.*|.*_revision) }]
- name: pod-liveness-probe
  description: a wrong liveness probe restarts all pods of a deployment
  command: chaos kube break --object deployment/web --with liveness-probe
  hurtsUsers: true
  aims: []
  incident:
    on: workload
    story: A rollout of ${workload} misspelled the path of its liveness probe, so the kubelet kept restarting healthy containers.
    check: &describe |
      kubectl get pods
      kubectl describe ${object}
    repair: *undo
- name: pod-memory-limit
  description: a memory limit is half of what a container needs
  command: chaos kube break --object deployment/web --with memory-limit
  aims: []
  incident:
    on: workload
    story: A rollout set the memory limit of ${workload} below what it needs, so its containers were killed.
    check: *describe
    repair: *undo
- name: pod-stale-secret
  description: the pods of a deployment hold a revoked credential
  command: chaos kube break --object deployment/web --with stale-secret
  hurtsUsers: true
  aims: []
  incident:
    on: workload
    story: A secret was rotated, and the pods of ${workload} kept the revoked value until they were restarted.
    check: kubectl logs ${object} --tail 5
    repair: kubectl rollout restart ${object}

- family: pod-memory
  description: a release uses ${share} of its memory limit, and more than it requests
  command: chaos kube break --object deployment/web --with heavy-image --amount ${more}
  buildUp: 1m
  sizes:
    - { name: pod-memory-high, share: 87%, more: 95Mi }
    - { name: pod-memory-very-high, share: 98%, more: 123Mi }
  aims: [{ metric: container_memory_.*, when: rises }]
- family: pod-cpu
  description: a release uses ${what}, and its autoscaler reaches the maximum
  command: chaos kube break --object deployment/web --with busy-image --amount ${more}
  buildUp: 2m
  sizes:
    - { name: pod-cpu-high, what: 87% of its CPU limit, more: 770m }
    - { name: autoscaler-at-maximum, what: all the CPU that it can get, more: 1 }
  aims:
    - { metric: container_cpu_usage_seconds_total, when: rises }
    - { metric: kube_horizontalpodautoscaler_status_.* }
- name: pod-cpu-limit
  description: a CPU limit is half of what a container needs
  command: chaos kube break --object deployment/web --with cpu-limit
  buildUp: 1m
  aims: [{ metric: container_cpu_cfs_throttled_.* }]
  incident:
    on: workload
    story: A rollout set the CPU limit of ${workload} below what it needs, so its containers were throttled.
    check: *describe
    repair: *undo
- family: quota
  description: a forgotten copy of a deployment leaves ${what} of each limit of the quota
  command: chaos kube break --object deployment/web --with stray-copy --amount ${pods}
  sizes:
    - { name: quota-high, what: 15%, pods: 18 }
    - { name: quota-very-high, what: 7%, pods: 20 }
    - { name: quota-full, what: nothing, pods: 23 }
  aims: [{ metric: kube_resourcequota, selects: { type: used } }]
- name: deployment-over-quota
  description: a new quota is below the usage, and stops a rollout
  command: chaos kube break --object deployment/web --with quota
  aims:
    - { metric: kube_resourcequota, selects: { type: used, resource: pods } }
    - { metric: kube_deployment_status_condition, selects: { condition: ReplicaFailure } }

- name: job-failing
  description: every run of a cron job fails
  command: chaos kube break --object cronjob/report --with crashing-image
  buildUp: 6m
  aims:
    - { metric: kube_job_(failed|complete|status_(failed|succeeded)) }
    - { metric: kube_pod_status_phase, selects: { phase: Failed }, rejects: { phase: Pending } }
    - { metric: kube_cronjob_status_last_successful_time|kube_job_status_completion_time, when: falls, growsPerSecond: 1 }
- name: job-hanging
  description: a run of a cron job never ends, and blocks the next ones
  command: chaos kube break --object cronjob/report --with hanging-image
  buildUp: 10m
  aims:
    - { metric: kube_job_status_start_time|kube_cronjob_next_schedule_time, when: falls, growsPerSecond: 1 }
    - { metric: kube_(cron)?job_status_active, fallback: true }
    - { metric: kube_job_status_succeeded }
- name: job-suspended
  description: a cron job is suspended, so it never starts
  command: chaos kube break --object cronjob/report --with suspension
  blindSpotOf: job-failing
  aims:
    - { metric: kube_cronjob_spec_suspend, when: rises }
    - { metric: kube_cronjob_status_last_(schedule|successful)_time, when: falls, growsPerSecond: 1 }

- family: volume
  description: a volume fills to ${share} in 5m
  command: chaos kube fill --object statefulset/store --to ${share}
  buildUp: 5m
  sizes:
    - { name: volume-high, share: 86% }
    - { name: volume-very-high, share: 93% }
    - { name: volume-full, share: 98% }
  aims:
    - { metric: &bytes kubelet_volume_stats_(used|available)_bytes }
    - { metric: *bytes, when: predicted }
- family: volume-inodes
  description: a volume uses ${share} of its inodes after 5m
  command: chaos kube fill --object statefulset/store --to ${share} --inodes
  buildUp: 5m
  sizes:
    - { name: volume-inodes-high, share: 86% }
    - { name: volume-inodes-full, share: 98% }
  aims:
    - { metric: &inodes kubelet_volume_stats_inodes_(used|free) }
    - { metric: *inodes, when: predicted }

- name: node-not-ready
  description: one of three nodes is down
  command: chaos node crash --nodes kubernetes-0
  buildUp: 1m
  aims:
    - { metric: kube_node_status_condition, selects: { condition: Ready } }
    - { metric: kube_node_spec_taint }
    - { metric: up, job: kubelet|cadvisor }
- name: node-flapping
  description: a node is down for 90s every 4m
  command: chaos node crash --nodes kubernetes-0 --duration 90s
  every: 4m
  aims: [{ metric: kube_node_status_condition|process_start_time_seconds, when: changes }]
- name: node-disk-pressure
  description: the disk of a node is full
  command: chaos node disk --fault full --nodes kubernetes-0
  aims:
    - { metric: kube_node_status_condition, selects: { condition: DiskPressure } }
    - { metric: kubelet_evictions|kube_pod_status_reason }
- name: node-memory-pressure
  description: a process outside the pods takes the memory of a node
  command: chaos host memory-leak --rate 100MiB/s --limit 15790MiB --nodes kubernetes-0
  buildUp: 3m
  aims: [{ metric: kube_node_status_condition, selects: { condition: MemoryPressure }, rejects: { condition: DiskPressure } }]
- name: ${job}-vanished
  description: service discovery loses all targets of the job ${job}
  command: chaos scrape drop --job ${job}
  variants: [{ job: kube-state-metrics }, { job: kubelet }, { job: cadvisor }]
  aims: [{ job: "${job}", when: absent }]
