# Harmless things that machines have; `at` refers to servers.yaml.
# RoutineCatalog describes the format, and HostRoutines causes the events.

- name: iowait
  on: host
  at: api-gw
  perWeek: 7
  lasts: 20m
  blame: logic
  aims:
    - { metric: node_cpu_seconds_total, selects: { mode: idle }, when: falls }
    - { metric: node_cpu_seconds_total, selects: { mode: iowait }, when: rises }
  spares:
    - { metric: node_cpu_seconds_total, selects: { mode: iowait }, rejects: { mode: user }, when: rises }
    - { metric: node_disk_.*|node_pressure_io_.*|node_procs_blocked|node_load.* }

- name: cpu-burst
  on: host
  at: api-gw
  perWeek: 7
  lasts: 1m
  blame: settings
  aims:
    - { metric: node_cpu_seconds_total, selects: { mode: idle }, when: falls }
    - { metric: node_cpu_seconds_total, selects: { mode: user }, when: rises }

- name: page-cache
  on: host
  at: api-gw
  perWeek: 1
  blame: logic
  aims: [{ metric: node_memory_MemFree_bytes, when: falls }]
  spares: [{ metric: node_memory_MemAvailable_bytes }]

# The node mixin extrapolates free space only below 40%, and for an hour.
- name: temporary-file
  on: host
  at: api-gw
  perWeek: 7
  lasts: 10m
  blame: settings
  aims: [{ metric: node_filesystem_(avail|free)_bytes, when: predicted }]
