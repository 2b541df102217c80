# The faults of Kubernetes; `at` refers to plan.yaml. FaultCatalog describes the format.
- family: deployment-unavailable
  on: workload pods
  at: web
  needs: deployment
  mapped: true
  description: a release with a wrong image takes down ${what} of a deployment
  headline: A release with a wrong image takes down ${what} of ${place}
  stopsWork: true
  command: >-
    chaos kube patch --object ${object}${namespace} --patch '{"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": ${pods}}}}}'
    && chaos kube break --object ${object}${namespace} --with wrong-image --duration ${duration}
  once: true
  sizes:
    - { name: deployment-degraded, what: one pod, pods: 1, needs: deployment redundant }
    - { name: deployment-down, what: all pods, pods: "${2*replicas}", hurtsUsers: true, always: true, totalLoss: true }
  aims:
    - { metric: kube_deployment_status_replicas_(available|ready)|kube_poddisruptionbudget_status_(current_healthy|pod_disruptions_allowed) }
    - { metric: kube_deployment_status_condition, selects: { condition: Available } }
    - { metric: kube_pod_container_status_running, when: falls }
    - { metric: up, job: service }
  incident:
    added: true
    on: workload
    story: A rollout of ${workload} named an image that does not exist, and its strategy let it stop all old pods first.
    check: |
      kubectl get pods
      kubectl describe ${object}
    repair: kubectl rollout undo ${object}
- name: deployment-deleted
  on: workload pods
  at: web
  mapped: true
  totalLoss: true
  description: a workload is deleted
  headline: The workload ${place} is deleted
  stopsWork: true
  command: chaos kube break --object ${object}${namespace} --with deletion
  settles: true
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
  on: workload pods
  at: web
  mapped: true
  description: a service selects no pod
  headline: The service of ${place} selects no pod
  command: chaos kube break --object ${object}${namespace} --with wrong-selector
  settles: true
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
  on: kubernetes
  at: kubernetes
  description: the disks of all nodes are full, and no pod is left running
  command: chaos node disk --fault full --nodes role:kubernetes
  hurtsUsers: true
  exhausts: true
  buildUp: 2m
  aims: [{ metric: kube_pod_status_phase, selects: { phase: Running }, when: falls }]

- name: pod-crash-loop
  on: workload pods
  at: web
  mapped: true
  description: a release reaches the memory limit of its containers 48s after each start
  command: chaos kube break --object ${object}${namespace} --with leaking-image --amount ${21.484*headroom}Ki
  hurtsUsers: true
  buildUp: 2m
  aims:
    - { metric: kube_pod_container_status_(restarts_total|last_terminated_(exitcode|timestamp)) }
    - { metric: kube_pod_container_status_(last_)?terminated_reason, selects: { reason: OOMKilled } }
    - { metric: kube_pod_container_status_waiting_reason, selects: { reason: CrashLoopBackOff } }
  incident:
    on: workload
    command: chaos kube break --object ${object} --with leaking-image --amount 2750Ki
    story: A new image of ${workload} leaked memory, so its containers were killed at their limit again and again.
    check: &history |
      kubectl get pods
      kubectl rollout history ${object}
    repair: &undo kubectl rollout undo ${object}

# The back-off reaches its maximum after the sixth restart. A rule for one cause of exits need not fire.
- defines: chaos kube kill
  name: one-pod-crash-loop
  on: workload pods
  at: web
  description: the container of one pod crashes 30s after each start
  command: chaos kube kill --object ${object}${namespace} --after 30s
  smallest: true
  buildUp: 8m
  aims:
    - { metric: kube_pod_container_status_restarts_total, unless: &cause .*_terminated_(reason|exitcode) }
    - { metric: kube_pod_container_status_waiting_reason, selects: { reason: CrashLoopBackOff }, unless: *cause }
  drill: [crash]
  phrases: []

- name: pod-oom-kill
  on: workload pods
  at: web
  description: one container is killed once for its memory
  command: chaos kube kill --object ${object}${namespace} --oom --once
  aims: [{ metric: kube_pod_container_status_(last_)?terminated_reason, selects: { reason: OOMKilled } }]
- name: pod-crashing-image
  on: workload pods
  at: web
  mapped: true
  description: the first pod of a release crashes at its start
  command: chaos kube break --object ${object}${namespace} --with crashing-image
  aims:
    - { metric: kube_pod_container_status_(last_)?terminated_reason, selects: { reason: Error } }
    - { metric: kube_pod_container_status_waiting_reason, selects: { reason: CrashLoopBackOff } }
  incident:
    on: workload
    story: A new image of ${workload} crashed at its start, and no readiness probe stopped the rollout.
    check: *history
    repair: *undo

- defines: chaos kube break
  name: pod-wrong-image
  on: workload pods
  at: web
  description: the image of a release does not exist
  command: chaos kube break --object ${object}${namespace} --with wrong-image
  choice: start
  aims:
    - { metric: kube_pod_status_phase, selects: { phase: Pending }, rejects: { phase: Running } }
    - { metric: kube_pod_container_status_waiting_reason, selects: { reason: ImagePullBackOff } }
    - { metric: kube_pod_container_status_waiting_reason, selects: { reason: ErrImagePull } }
    - { metric: kube_pod_container_status_waiting|kube_deployment_status_replicas_(unavailable|updated)|kube_replicaset_status_ready_replicas }
  drill: [wrong-image, bad-release, faulty-image, missing-key, bad-setting, bad-probe, low-limit, high-request, resource-quota, wrong-selector, stale-secret, stopped-job, deleted-workload]
  classes:
    - label: wrong-image
      order: 200
      description: an image cannot be pulled
      aliases: [image-pull]
      alerts: [PodCannotStart, RolloutStuck]
      hint: read the events of the pods that do not start (kubectl describe pod)
      repairAs: bad-release
    - label: faulty-image
      order: 201
      description: a new image crashes, leaks, spins or hangs
      aliases: [crash-loop]
      alerts: [PodCrashLooping, PodOOMKilled, CronJobNotSucceeding]
      hint: compare the last two revisions, and read the log of the previous container (kubectl logs --previous)
      repairAs: bad-release
    - label: missing-key
      order: 202
      description: a variable refers to a key that does not exist
      aliases: [missing-config]
      alerts: [PodCannotStart, RolloutStuck]
      hint: read the events of the pods that do not start (kubectl describe pod)
      repairAs: bad-release
    - label: bad-probe
      order: 203
      description: a probe fails on healthy containers
      aliases: [probe]
      alerts: [PodNotReady, PodCrashLooping, RolloutStuck]
      hint: look for failed probes (kubectl get events)
      repairAs: bad-release
    - label: low-limit
      order: 204
      description: a memory or CPU limit is too low
      aliases: [limit, memory-limit, oom, cpu-throttling]
      alerts: [PodOOMKilled, ContainerThrottled]
      hint: compare the usage and last state of the containers with their limits (kubectl top, kubectl describe pod)
      repairAs: bad-release
    - label: high-request
      order: 205
      description: a pod requests more than a node or a quota allows
      aliases: [unschedulable]
      alerts: [PodUnschedulable, RolloutStuck]
      hint: read the events of the pending pods (kubectl describe pod)
      repairAs: bad-release
    - label: resource-quota
      order: 206
      description: a quota admits no more pods
      aliases: [pod-quota, quota]
      alerts: [QuotaExhausted]
      hint: look for pods that could not be created (kubectl get events)
      repair: raise the quota or scale down what fills it (kubectl describe resourcequota), as runbook pod-quota shows
    - label: wrong-selector
      order: 207
      description: a service selects no pod
      aliases: [selector]
      alerts: [ServiceWithoutEndpoints]
      hint: compare the selectors of services with the labels of pods (kubectl get endpoints)
      repair: restore the service from its manifest (kubectl apply -f ~/manifests/service-{service}.yaml)
    - label: stale-secret
      order: 208
      description: pods hold a credential that was rotated
      aliases: [rotated-secret]
      alerts: [DependencyFailing, ErrorBudgetBurn]
      hint: search the logs for rejected credentials, and compare the age of the pods with their secrets
      repair: restart the pods, which then read the current value (kubectl rollout restart deployment/{service})
    - label: stopped-job
      order: 209
      description: a cron job fails or no longer runs
      aliases: [failed-job, cron-job]
      alerts: [CronJobSuspended, CronJobNotSucceeding]
      hint: check when each cron job last ran (kubectl get cronjobs,jobs)
      repair: resume or restore the cron job, as runbook cron-job shows
    - label: deleted-workload
      order: 210
      description: a workload was deleted
      aliases: [deleted]
      alerts: [WorkloadMissing, ServiceWithoutEndpoints]
      hint: compare the workloads with their manifests (kubectl get all)
      repair: restore it from its manifest (kubectl apply -f ~/manifests/deployment-{service}.yaml)
  phrases: []

- name: deployment-stuck
  on: workload pods
  at: web
  description: the first pod of a release fails its readiness probe, and the rollout passes its deadline
  command: chaos kube break --object ${object}${namespace} --with readiness-probe
  buildUp: 10m
  aims: [{ metric: kube_deployment_status_condition, selects: { condition: Progressing } }]
# A rule that selects the phase Unknown is about unhealthy pods of any kind.
- name: pod-running-not-ready
  on: workload pods
  at: web
  description: one pod is running, but fails its readiness probe
  command: chaos kube break --object ${object}${namespace} --with readiness-probe
  aims:
    - { metric: kube_pod_(container_)?status_ready }
    - { metric: kube_pod_status_phase, selects: { phase: Unknown }, rejects: { phase: Running } }
- name: pod-missing-key
  on: workload pods
  at: web
  description: a new variable refers to a key that does not exist
  command: chaos kube break --object ${object}${namespace} --with missing-key
  choice: start
  aims: [{ metric: kube_pod_container_status_waiting_reason, selects: { reason: CreateContainerConfigError } }]
- name: pod-unschedulable
  on: workload pods
  at: web
  description: a CPU request fits on no node
  command: chaos kube break --object ${object}${namespace} --with cpu-request --amount ${1050*cores}m
  aims: [{ metric: kube_pod_status_(unschedulable|scheduled) }]
- name: pod-not-ready
  on: workload pods
  at: store
  needs: statefulset
  description: a pod of a stateful set fails its readiness probe
  command: chaos kube break --object ${object}${namespace} --with readiness-probe
  aims: [{ metric: kube_statefulset_status_(replicas_.*|.*_revision) }]
- name: pod-liveness-probe
  on: workload pods
  at: web
  description: a wrong liveness probe restarts all pods
  stopsWork: true
  command: chaos kube break --object ${object}${namespace} --with liveness-probe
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
  on: workload pods
  at: web
  description: a memory limit is half of what a container needs
  command: chaos kube break --object ${object}${namespace} --with memory-limit
  aims: []
  incident:
    on: workload
    story: A rollout set the memory limit of ${workload} below what it needs, so its containers were killed.
    check: *describe
    repair: *undo
- name: pod-stale-secret
  on: workload pods
  at: web
  mapped: true
  description: the pods hold a revoked credential
  headline: The pods of ${place} hold a revoked credential
  stopsWork: true
  command: chaos kube break --object ${object}${namespace} --with stale-secret
  settles: true
  hurtsUsers: true
  aims: []
  incident:
    on: workload
    story: A secret was rotated, and the pods of ${workload} kept the revoked value until they were restarted.
    check: kubectl logs ${object} --tail 5
    repair: kubectl rollout restart ${object}

- family: pod-memory
  on: workload pods
  at: web
  risk: the containers are killed at their limit
  description: a release uses ${share} of its memory limit, and more than it requests
  command: chaos kube break --object ${object}${namespace} --with heavy-image --amount ${more}
  buildUp: 1m
  sizes:
    - { name: pod-memory-high, share: 87%, more: "${0.87*limit-memory}Mi" }
    - { name: pod-memory-very-high, share: 98%, more: "${0.98*limit-memory}Mi" }
  aims: [{ metric: container_memory_.*, when: rises }]
- family: pod-cpu
  on: workload pods
  at: web
  description: a release uses ${what}, so that any autoscaler reaches its maximum
  command: chaos kube break --object ${object}${namespace} --with busy-image --amount ${more}
  buildUp: 2m
  sizes:
    - { name: pod-cpu-high, what: 87% of its CPU limit, more: "${0.87*cpuLimit-cpu}m" }
    - { name: autoscaler-at-maximum, what: all the CPU that it can get, more: 1 }
  aims:
    - { metric: container_cpu_usage_seconds_total, when: rises }
    - { metric: kube_horizontalpodautoscaler_status_.* }
- name: pod-cpu-limit
  on: workload pods
  at: web
  description: a CPU limit is half of what a container needs
  command: chaos kube break --object ${object}${namespace} --with cpu-limit
  buildUp: 1m
  aims: [{ metric: container_cpu_cfs_throttled_.* }]
  incident:
    on: workload
    story: A rollout set the CPU limit of ${workload} below what it needs, so its containers were throttled.
    check: *describe
    repair: *undo
- family: quota
  on: workload pods
  at: web
  risk: new pods are rejected
  description: a forgotten copy of a deployment leaves ${what} of each limit of the quota
  command: chaos kube break --object ${object}${namespace} --with stray-copy --amount ${pods}
  sizes:
    - { name: quota-high, what: 15%, pods: "${0.85*quota-used}" }
    - { name: quota-very-high, what: 7%, pods: "${0.93*quota-used}" }
    - { name: quota-full, what: nothing, pods: "${1.04*quota-used}" }
  aims: [{ metric: kube_resourcequota, selects: { type: used } }]
- name: deployment-over-quota
  on: workload pods
  at: web
  description: a new quota is below the usage, and stops a rollout
  command: chaos kube break --object ${object}${namespace} --with quota
  aims:
    - { metric: kube_resourcequota, selects: { type: used, resource: pods } }
    - { metric: kube_deployment_status_condition, selects: { condition: ReplicaFailure } }

- name: job-failing
  on: cronjob
  at: report
  risk: the job does no work
  mapped: true
  description: every run of a cron job fails
  stopsWork: true
  command: chaos kube break --object ${object}${namespace} --with crashing-image
  buildUp: 6m
  aims:
    - { metric: kube_job_(failed|complete|status_(failed|succeeded)) }
    - { metric: kube_pod_status_phase, selects: { phase: Failed }, rejects: { phase: Pending } }
    - { metric: kube_cronjob_status_last_successful_time|kube_job_status_completion_time, when: falls, growsPerSecond: 1 }
- name: job-hanging
  on: cronjob
  at: report
  risk: the job does no work
  description: a run of a cron job never ends, and blocks the next ones
  stopsWork: true
  command: chaos kube break --object ${object}${namespace} --with hanging-image
  buildUp: 10m
  aims:
    - { metric: kube_job_status_start_time|kube_cronjob_next_schedule_time, when: falls, growsPerSecond: 1 }
    - { metric: kube_(cron)?job_status_active, fallback: true }
    - { metric: kube_job_status_succeeded }
- name: job-suspended
  on: cronjob
  at: report
  risk: the job does no work
  description: a cron job is suspended, so it never starts
  stopsWork: true
  command: chaos kube break --object ${object}${namespace} --with suspension
  blindSpotOf: job-failing
  aims:
    - { metric: kube_cronjob_spec_suspend, when: rises }
    - { metric: kube_cronjob_status_last_(schedule|successful)_time, when: falls, growsPerSecond: 1 }

- defines: chaos kube fill
  family: volume
  on: workload pods
  at: store
  risk: writes fail once it is full
  description: a volume fills to ${share} in 5m
  command: chaos kube fill --object ${object}${namespace} --to ${share}
  buildUp: 5m
  sizes:
    - { name: volume-high, share: 86% }
    - { name: volume-very-high, share: 93% }
    - { name: volume-full, share: 98% }
  aims:
    - { metric: &bytes kubelet_volume_stats_(used|available)_bytes }
    - { metric: *bytes, when: predicted }
  drill: [full-volume, disk]
  cause: [full-volume, disk-full]
  classes:
    - label: full-volume
      order: 211
      description: a persistent volume runs out of space or inodes
      aliases: [volume]
      alerts: [VolumeAlmostFull]
      hint: compare the used bytes and inodes of each claim with its capacity
      repair: enlarge the volume, as runbook full-volume shows
  phrases: []

- family: volume-inodes
  on: workload pods
  at: store
  risk: writes fail once it is full
  description: a volume uses ${share} of its inodes after 5m
  command: chaos kube fill --object ${object}${namespace} --to ${share} --inodes
  buildUp: 5m
  sizes:
    - { name: volume-inodes-high, share: 86% }
    - { name: volume-inodes-full, share: 98% }
  aims:
    - { metric: &inodes kubelet_volume_stats_inodes_(used|free) }
    - { metric: *inodes, when: predicted }

- name: node-not-ready
  on: kubernetes
  at: kubernetes
  mapped: true
  description: one node is down
  headline: One node of the cluster is down
  command: chaos node crash --nodes ${first}
  buildUp: 1m
  aims:
    - { metric: kube_node_status_condition, selects: { condition: Ready } }
    - { metric: kube_node_spec_taint }
    - { metric: up, job: kubelet|cadvisor }
- name: node-flapping
  on: kubernetes
  at: kubernetes
  description: a node is down for 90s every 4m
  command: chaos node crash --nodes ${first} --duration 90s
  every: 4m
  aims: [{ metric: kube_node_status_condition|process_start_time_seconds, when: changes }]
- name: node-disk-pressure
  on: kubernetes
  at: kubernetes
  description: the disk of a node is full
  command: chaos node disk --fault full --nodes ${first}
  aims:
    - { metric: kube_node_status_condition, selects: { condition: DiskPressure } }
    - { metric: kubelet_evictions|kube_pod_status_reason }
- name: node-memory-pressure
  on: kubernetes
  at: kubernetes
  description: a process outside the pods takes the memory of a node
  command: chaos host memory-leak --rate ${0.0061*memory}MiB/s --limit ${0.96375*memory}MiB --nodes ${first}
  buildUp: 3m
  aims: [{ metric: kube_node_status_condition, selects: { condition: MemoryPressure }, rejects: { condition: DiskPressure } }]
- name: ${job}-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all targets of the job ${job}
  command: chaos scrape drop --job ${job}
  settles: true
  variants: [{ job: kube-state-metrics }, { job: kubelet }, { job: cadvisor }]
  aims: [{ job: "${job}", when: absent }]

# Types that the plan of this file does not run.
- defines: chaos kube scale
  drill: []
  classes:
    - label: scaled-to-zero
      order: 212
      description: a workload was scaled to zero replicas
      aliases: [no-replicas]
      alerts: [ServiceWithoutEndpoints]
      hint: compare the replicas of the workloads with their manifests (kubectl get deployments)
      repair: give it replicas again (kubectl scale deployment/{service} --replicas 2)
  phrases: []

- defines: chaos kube delete
  drill: [deleted-workload]
  phrases: []
