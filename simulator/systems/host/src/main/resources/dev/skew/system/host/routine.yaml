# Harmless things that machines have; `at` refers to servers.yaml. FaultCatalog describes the format.

# Each waiting process turns the idle time of one CPU into iowait.
- name: iowait
  on: host
  at: api-gw
  description: idle CPUs wait for a backup that reads the disk
  command: >-
    chaos host io-hog --process backup-1 --depth 1 --nodes ${first} --duration ${duration}
    && chaos host io-hog --process backup-2 --depth 1 --nodes ${first} --duration ${duration}
    && chaos host io-hog --process backup-3 --depth 1 --nodes ${first} --duration ${duration}
    && chaos host io-hog --process backup-4 --depth 1 --nodes ${first} --duration ${duration}
  perWeek: 7
  lasts: 20m
  logic: true
  aims:
    - { metric: node_cpu_seconds_total, selects: { mode: idle }, when: falls }
    - { metric: node_cpu_seconds_total, selects: { mode: iowait }, when: rises }
  spares:
    - { metric: node_cpu_seconds_total, selects: { mode: iowait }, rejects: { mode: user }, when: rises }
    - { metric: node_disk_.*|node_pressure_io_.*|node_procs_blocked|node_load.* }
- name: cpu-burst
  on: host
  at: api-gw
  description: a scheduled job uses all CPUs of a host for a minute
  command: chaos host cpu-hog --process compress-logs --threads ${cores} --nodes ${first} --duration ${duration}
  perWeek: 7
  lasts: 1m
  aims:
    - { metric: node_cpu_seconds_total, selects: { mode: idle }, when: falls }
    - { metric: node_cpu_seconds_total, selects: { mode: user }, when: rises }
- name: page-cache
  on: host
  at: api-gw
  description: the page cache has taken the free memory
  command: chaos host log-growth --process archiver --rate ${0.03*cacheable}MiB/s --limit ${cacheable}MiB --nodes ${first} --duration ${duration}
  perWeek: 1
  standing: true
  logic: true
  aims: [{ metric: node_memory_MemFree_bytes, when: falls }]
  spares: [{ metric: node_memory_MemAvailable_bytes }]
# The node mixin extrapolates free space only below 40%, and for an hour.
- name: temporary-file
  on: host
  at: api-gw
  description: a temporary file takes 5% of a disk for 10m
  command: chaos host log-growth --process dump --rate ${0.5*disk}MiB/s --limit ${51*disk}MiB --nodes ${first} --duration ${duration}
  perWeek: 7
  lasts: 10m
  aims: [{ metric: node_filesystem_(avail|free)_bytes, when: predicted }]
