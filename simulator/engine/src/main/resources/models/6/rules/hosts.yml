# Alerts for the resources and service units of hosts.
groups:
- name: hosts
  interval: 15s
  rules:
  - alert: HostCpuSaturated
    expr: |
      1 - avg without (cpu, mode) (rate(node_cpu_seconds_total{mode="idle"}[1m]))
      - avg without (cpu, mode) (rate(node_cpu_seconds_total{mode="iowait"}[1m])) > 0.9
    for: 3m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "CPUs of {{ $labels.instance }} are {{ $value | humanizePercentage }} busy"
      remedy: find the process with ps aux --sort=-%cpu and stop it
  - alert: HostDiskSaturated
    expr: rate(node_disk_io_time_weighted_seconds_total[1m]) > 10
    for: 3m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $value | humanize }} requests are queued for the disk of {{ $labels.instance }}"
      remedy: find the process in state D with ps aux and stop it
  - alert: HostMemoryLow
    expr: node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.1
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its memory available"
      remedy: find the process with ps aux --sort=-%mem and stop or restart it
  - alert: HostMemoryLow
    expr: node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.03
    for: 15s
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its memory available"
      remedy: find the process with ps aux --sort=-%mem and stop or restart it
  - alert: HostOomKill
    expr: increase(node_vmstat_oom_kill[5m]) > 0
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "The OOM killer ended a process on {{ $labels.instance }}"
      remedy: find the process that leaks memory in the kernel log
  - alert: HostDiskFilling
    expr: |
      node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.5
      and predict_linear(node_filesystem_avail_bytes[5m], 3600) < 0
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} will be full within an hour"
      remedy: find what grows with du and stop its writer
  - alert: HostDiskFull
    expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.03
    for: 15s
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} of its space available"
      remedy: stop the writer and truncate its file; deleting an open file frees nothing
  - alert: HostInodesLow
    expr: node_filesystem_files_free / node_filesystem_files < 0.05
    for: 15s
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} of its inodes free"
      remedy: find the directory with du --inodes, stop its writer and delete it
  - alert: HostFileDescriptorsHigh
    expr: node_filefd_allocated / node_filefd_maximum > 0.8
    for: 1m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors"
      remedy: stop the process that leaks them
  - alert: ProcessFileDescriptorsHigh
    expr: process_open_fds / process_max_fds > 0.8
    for: 1m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its descriptor limit"
      remedy: restart the server before it reaches the limit
  - alert: HostConntrackHigh
    expr: node_nf_conntrack_entries / node_nf_conntrack_entries_limit > 0.8
    for: 1m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "The connection tracking table of {{ $labels.instance }} is {{ $value | humanizePercentage }} full"
      remedy: stop the process that opens short connections
  - alert: HostNetworkErrors
    expr: rate(node_network_receive_errs_total[1m]) / rate(node_network_receive_packets_total[1m]) > 0.01
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $labels.device }} on {{ $labels.instance }} receives damaged frames"
      remedy: reset the interface
  - alert: UnitCrashLooping
    expr: increase(node_systemd_service_restart_total[5m]) > 2
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "{{ $labels.name }} on {{ $labels.instance }} keeps restarting"
      remedy: read why it exits in its log
