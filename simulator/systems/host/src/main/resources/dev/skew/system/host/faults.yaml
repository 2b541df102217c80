# The faults of the plan `hosts` of skew tune. FaultCatalog describes the format.
# A host has 4 cores, 16 GiB of memory, a disk of 100 GiB and 1,048,576 descriptors.
- name: host-down
  description: one of three hosts is down
  command: chaos node crash --nodes api-gw-0
  aims: [{ metric: up|scrape_.* }]
  incident:
    on: single
    story: The machine ${nodes} lost its power, and had no replica.
    check: promql 'up == 0'
    repair: escalate datacenter --node ${nodes} --evidence 'ssh and ping get no answer'
- name: host-reboot-loop
  description: one host is down for 45s every 2m
  command: chaos node crash --nodes api-gw-0 --duration 45s
  every: 2m
  aims: [{ metric: up|node_boot_time_seconds|process_start_time_seconds }, { metric: process_.*, when: changes }]
- name: host-vanished
  description: service discovery loses the targets of one host
  command: chaos scrape drop --node api-gw-0
  blindSpotOf: host-down
  aims: [{ when: absent }]
- name: hosts-vanished
  description: service discovery loses all targets
  command: chaos scrape drop
  aims: [{ when: absent }]

- family: host-cpu
  description: a runaway process keeps ${what} of one host busy
  command: chaos host cpu-hog --threads ${threads} --nodes api-gw-0
  sizes:
    - { name: host-cpu-busy, what: three of the four CPUs, threads: 3 }
    - { name: host-cpu-saturated, what: all CPUs, threads: 16 }
  aims:
    - { metric: node_cpu_seconds_total, selects: { mode: idle } }
    - { metric: node_cpu_seconds_total, selects: { mode: user } }
    - { metric: node_pressure_cpu_.* }
- family: host-load
  description: ${threads} threads compete for the four CPUs of one host
  command: chaos host cpu-hog --threads ${threads} --nodes api-gw-0
  buildUp: 10m
  sizes:
    - { name: host-load-high, threads: 12 }
    - { name: host-load-extreme, threads: 128 }
  aims: [{ metric: node_load.*|node_procs_running }]
- family: host-memory
  description: a process holds ${what} memory of one host
  command: chaos host memory-leak --rate 100MiB/s --limit ${limit} --nodes api-gw-0
  buildUp: 3m
  sizes:
    - { name: host-memory-high, what: 85% of the, limit: 13600MiB }
    - { name: host-memory-very-high, what: 93% of the, limit: 14900MiB }
    - { name: host-memory-exhausted, what: almost all, limit: 15800MiB }
  aims: [{ metric: node_memory_(?!Swap|MemTotal).*|node_pressure_memory_.*|node_vmstat_pgmajfault }]
- name: host-oom-loop
  description: one server leaks memory and is killed about every minute
  command: chaos host memory-leak --process server --rate 1GiB/s --nodes api-gw-0
  aims: [{ metric: node_vmstat_oom_kill|node_systemd_service_restart_total|process_(start_time|resident_memory).* }]
- name: host-unit-failed
  description: the server of one host is killed and stays down
  command: chaos node crash --kind kill --nodes api-gw-0
  aims: [{ metric: node_systemd_unit_state }]
  incident:
    on: single
    story: The server on ${nodes} was killed, and had no replica. The machine was healthy.
    check: ssh ${nodes} journalctl -u ${unit} -n 5
    repair: ssh ${nodes} sudo systemctl start ${unit}

- family: host-disk-space
  description: a log fills ${what} disk of one host
  command: chaos host log-growth --rate 400MiB/s --limit ${limit} --nodes api-gw-0
  buildUp: 4m
  sizes:
    - { name: host-disk-high, what: 86% of the, limit: 77GiB }
    - { name: host-disk-very-high, what: 96% of the, limit: 87GiB }
    - { name: host-disk-filling, what: the, limit: 0B }
  aims: [{ metric: &space node_filesystem_(avail|free)_bytes }]
- name: host-disk-growing
  description: a log grows steadily, and fills the disk of one host in 80m
  command: chaos host log-growth --rate 20MiB/s --nodes api-gw-0
  buildUp: 15m
  aims: [{ metric: *space, when: predicted }]
- family: host-inodes
  description: small files use ${what} the inodes of one host
  command: chaos host inode-leak --rate 30000/s --limit ${limit} --nodes api-gw-0
  buildUp: 4m
  sizes:
    - { name: host-inodes-high, what: 86% of, limit: 5550000 }
    - { name: host-inodes-exhausted, what: up, limit: 0 }
  aims:
    - { metric: node_filesystem_files_free }
    - { metric: node_filesystem_files_free, when: predicted }
- name: host-disk-saturated
  description: a backup saturates the disk of one host
  command: chaos host io-hog --nodes api-gw-0
  aims:
    - { metric: node_disk_(io|read).*|node_pressure_io_.*|node_procs_blocked }
    - { metric: node_cpu_seconds_total, selects: { mode: iowait }, rejects: { mode: user } }
- name: host-disk-overloaded
  description: 256 reads wait for the disk of one host, and each takes 0.5s
  command: chaos host io-hog --depth 256 --nodes api-gw-0
  aims: [{ metric: node_disk_(io_now|io_time_weighted.*|read_time.*) }]

- family: host-files
  description: a process uses ${what} the file descriptors of one host
  command: chaos host fd-leak --rate 5000/s --limit ${limit} --nodes api-gw-0
  buildUp: 4m
  sizes:
    - { name: host-files-high, what: 85% of, limit: 890000 }
    - { name: host-files-exhausted, what: up, limit: 0 }
  aims: [{ metric: node_filefd_allocated }]
- name: host-conntrack-full
  description: short connections fill the tracking table of one host
  command: chaos host connection-flood --rate 3000/s --nodes api-gw-0
  aims: [{ metric: node_nf_conntrack_entries|node_sockstat_TCP_tw }]
- name: host-nic-errors
  description: the interface of one host loses 5% of its frames
  command: chaos host nic-errors --nodes api-gw-0
  aims: [{ metric: node_network_.*_errs_total|node_netstat_Tcp_(InErrs|RetransSegs) }]
