# Each Broken rule has a defect that its Good twin lacks.
groups:
  - name: kubernetes
    rules:
      - alert: BrokenPendingByOwner
        expr: >-
          (kube_pod_status_phase{phase="Pending"} == 1) * on (namespace, pod) group_left (created_by_name) kube_pod_info > 0
        for: 5m
        labels: { severity: warning }
      - alert: GoodPendingByOwner
        expr: >-
          (max by (namespace, pod) (kube_pod_status_phase{phase="Pending"}) == 1) * on (namespace, pod) group_left (created_by_name) topk by (namespace, pod) (1, max by (namespace, pod, created_by_name) (kube_pod_info)) > 0
        for: 5m
        labels: { severity: warning }
      - alert: BrokenStuckRestarting
        expr: >-
          count by (namespace, pod) (kube_pod_container_status_waiting_reason{reason=~"CrashLoop.*"} > 0) > 0
        for: 8m
        labels: { severity: warning }
      - alert: GoodStuckRestarting
        expr: >-
          count by (namespace, pod) (max_over_time(kube_pod_container_status_waiting_reason{reason=~"CrashLoop.*"}[7m]) > 0) > 0
        for: 8m
        labels: { severity: warning }
