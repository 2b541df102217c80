# The faults of machines; `at` refers to servers.yaml. FaultCatalog describes the format.
- name: host-down
  on: host single
  at: api-gw
  description: one host is down
  command: chaos node crash --nodes ${first}
  settles: true
  aims: [{ metric: up|scrape_.* }]
  incident:
    on: single
    story: The machine ${nodes} lost its power, and had no replica.
    check: promql 'up == 0'
    repair: escalate datacenter --node ${nodes} --evidence 'ssh and ping get no answer'
- name: host-reboot-loop
  on: host
  at: api-gw
  mapped: true
  description: one host is down for 45s every 2m
  command: chaos node crash --nodes ${first} --duration 45s
  settles: true
  every: 2m
  aims: [{ metric: up|node_boot_time_seconds|process_start_time_seconds }, { metric: process_.*, when: changes }]
- name: host-vanished
  on: host
  at: api-gw
  risk: alerts lose their data
  description: service discovery loses the targets of one host
  command: chaos scrape drop --node ${first}
  settles: true
  blindSpotOf: host-down
  aims: [{ when: absent }]
- name: hosts-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all targets
  command: chaos scrape drop
  settles: true
  aims: [{ when: absent }]

- family: host-cpu
  on: host
  at: api-gw
  description: a runaway process keeps ${what} of one host busy
  command: chaos host cpu-hog --threads ${threads} --nodes ${first}
  sizes:
    - { name: host-cpu-busy, what: three quarters of the CPUs, threads: "${0.75*cores}" }
    - { name: host-cpu-saturated, what: all CPUs, threads: "${4*cores}" }
  aims:
    - { metric: node_cpu_seconds_total, selects: { mode: idle } }
    - { metric: node_cpu_seconds_total, selects: { mode: user } }
    - { metric: node_pressure_cpu_.* }
- family: host-load
  on: host
  at: api-gw
  description: ${threads} threads compete for the CPUs of one host
  command: chaos host cpu-hog --threads ${threads} --nodes ${first}
  buildUp: 10m
  sizes:
    - { name: host-load-high, threads: "${3*cores}" }
    - { name: host-load-extreme, threads: "${32*cores}" }
  aims: [{ metric: node_load.*|node_procs_running }]
- family: host-memory
  on: host
  at: api-gw
  risk: the machine runs out of memory
  description: a process holds ${what} memory of one host
  command: chaos host memory-leak --rate ${0.0061*memory}MiB/s --limit ${limit} --nodes ${first}
  buildUp: 3m
  sizes:
    - { name: host-memory-high, what: 85% of the, limit: "${0.8301*memory}MiB", settles: true }
    - { name: host-memory-very-high, what: 93% of the, limit: "${0.9094*memory}MiB", settles: true }
    - { name: host-memory-exhausted, what: almost all, limit: "${0.96436*memory}MiB" }
  aims: [{ metric: node_memory_(?!Swap|MemTotal).*|node_pressure_memory_.*|node_vmstat_pgmajfault }]
- family: host-oom-loop
  on: host
  at: api-gw
  sizes:
    # The leak fills the memory within 10s, and ends before the unit has restarted the server.
    - name: host-oom-kill
      description: one server runs out of memory and is killed once
      command: chaos host memory-leak --process server --rate ${0.1*memory}MiB/s --nodes ${first} --duration 12s
      once: true
      moves: node_vmstat_oom_kill
    - name: host-oom-loop
      mapped: true
      description: one server leaks memory and is killed about every minute
      command: chaos host memory-leak --process server --rate 1GiB/s --nodes ${first}
      moves: node_vmstat_oom_kill|node_systemd_service_restart_total|process_(start_time|resident_memory).*
  aims: [{ metric: "${moves}" }]
- name: host-unit-failed
  on: host single
  at: api-gw
  description: the server of one host is killed and stays down
  command: chaos node crash --kind kill --nodes ${first}
  settles: true
  aims: [{ metric: node_systemd_unit_state }]
  incident:
    on: single
    story: The server on ${nodes} was killed, and had no replica. The machine was healthy.
    check: ssh ${nodes} journalctl -u ${unit} -n 5
    repair: ssh ${nodes} sudo systemctl start ${unit}

- family: host-disk-space
  on: host
  at: api-gw
  risk: the machine runs out of disk space
  description: a log fills ${what} disk of one host
  command: chaos host log-growth --rate ${4*disk}MiB/s --limit ${limit} --nodes ${first}
  buildUp: 4m
  sizes:
    - { name: host-disk-high, what: 86% of the, limit: "${0.77*disk}GiB", settles: true }
    - { name: host-disk-very-high, what: 96% of the, limit: "${0.87*disk}GiB", settles: true }
    - { name: host-disk-filling, what: the, limit: 0B, exhausts: true }
  aims: [{ metric: &space node_filesystem_(avail|free)_bytes }]
- name: host-disk-growing
  on: host
  at: api-gw
  risk: the machine runs out of disk space
  description: a log grows steadily, and fills the disk of one host in 80m
  command: chaos host log-growth --rate ${0.2*disk}MiB/s --nodes ${first}
  buildUp: 15m
  aims: [{ metric: *space, when: predicted }]
- family: host-inodes
  on: host
  at: api-gw
  risk: the machine runs out of inodes
  description: small files use ${what} the inodes of one host
  command: chaos host inode-leak --rate ${300*disk}/s --limit ${limit} --nodes ${first}
  buildUp: 4m
  sizes:
    - { name: host-inodes-high, what: 86% of, limit: "${55500*disk}", settles: true }
    - { name: host-inodes-exhausted, what: up, limit: 0, exhausts: true }
  aims:
    - { metric: node_filesystem_files_free }
    - { metric: node_filesystem_files_free, when: predicted }
- name: host-disk-saturated
  on: host
  at: api-gw
  description: a backup saturates the disk of one host
  command: chaos host io-hog --nodes ${first}
  aims:
    - { metric: node_disk_(io|read).*|node_pressure_io_.*|node_procs_blocked }
    - { metric: node_cpu_seconds_total, selects: { mode: iowait }, rejects: { mode: user } }
- name: host-disk-overloaded
  on: host
  at: api-gw
  description: 256 reads wait for the disk of one host, and each takes 0.5s
  command: chaos host io-hog --depth 256 --nodes ${first}
  aims: [{ metric: node_disk_(io_now|io_time_weighted.*|read_time.*) }]

- family: host-files
  on: host
  at: api-gw
  risk: the machine runs out of descriptors
  description: a process uses ${what} the file descriptors of one host
  command: chaos host fd-leak --rate 5000/s --limit ${limit} --nodes ${first}
  buildUp: 4m
  sizes:
    - { name: host-files-high, what: 85% of, limit: 890000, settles: true }
    - { name: host-files-exhausted, what: up, limit: 0, exhausts: true }
  aims: [{ metric: node_filefd_allocated }]
- name: host-conntrack-full
  on: host
  at: api-gw
  description: short connections fill the tracking table of one host
  command: chaos host connection-flood --rate 3000/s --nodes ${first}
  aims: [{ metric: node_nf_conntrack_entries|node_sockstat_TCP_tw }]
- name: host-nic-errors
  on: host
  at: api-gw
  description: the interface of one host loses 5% of its frames
  command: chaos host nic-errors --nodes ${first}
  settles: true
  aims: [{ metric: node_network_.*_errs_total|node_netstat_Tcp_(InErrs|RetransSegs) }]
