# The faults of machines; `at` refers to servers.yaml. FaultCatalog describes the format.
- defines: chaos node crash
  name: host-down
  on: host single
  at: api-gw
  description: one host is down
  headline: One host of ${place} is down
  command: chaos node crash --nodes ${first}
  settles: true
  aims: [{ metric: up|scrape_.* }]
  incident:
    on: single
    story: The machine ${nodes} lost its power, and had no replica.
    check: promql 'up == 0'
    composeCheck: docker compose ps -a ${containers}
    repair: escalate datacenter --node ${nodes} --evidence 'ssh and ping get no answer'
  drill: [crash]
  classes:
    - label: machine-down
      refines: crash
      description: a whole machine is down
      aliases: [power]
      repair: >-
        only the data center can start a machine (escalate datacenter --node {nodes} --evidence 'ssh times out'). If it was a
        primary or does not return, fail over or replace it, as the runbook of the page shows
  phrases:
    - kind: fault
      topic: crash
      command: chaos node crash --kind kill --nodes {nodes}
      priority: 620
      rank: 90
      match:
        - oomkill*
        - oom kill*
        - oomed
        - killed by ~ oom|kernel
        - $node ~ oom|ooms
        - $node ~ out of memory
        - segfault*
        - sigkill*
        - sigsegv
        - $node $be? $be? killed|panics|panicked|exits|exited|crashloop*
        - killed|kills the? HOST|leader|primary
    - kind: fault
      topic: crash
      command: chaos node crash --kind power --nodes {nodes}
      priority: 620
      rank: 100
      match:
        - power loss|failure|outage|cut|fails|failed
        - lost|loses|lose|loss of? power
        - kernel panic*
        - hardware failure|fault
        - pdu|psu ~ $fail|trip*
        - $machine $be? $be? terminated|preempted
        - terminated|terminates the? HOST
        - $machine $be? powered off
    - kind: fault
      topic: crash
      command: chaos node crash --kind kill --nodes {nodes}
      priority: 620
      rank: 110
      match:
        - $node $be? $be? crash|crashes|crashed|crashing|dies|died
        - crash|crashes|crashed of|on? the? $node
    - kind: fault
      topic: reboot
      command: chaos node crash --kind power --nodes {nodes}
      priority: 620
      rank: 120
      match:
        - $machine $be? spontaneously|unexpectedly? reboots
        - $machine unexpectedly|spontaneously rebooted
        - $machine rebooted unexpectedly|itself|spontaneously
        - unexpected|spontaneous reboot
    - kind: symptom
      topic: crash
      command: chaos node crash --kind power --nodes {nodes}
      priority: 620
      rank: 160
      match:
        - $node $be? $be? down|offline|dead
        - $machine fails|failed END
        - $machine failure
        - lost|lose|loses the|a? HOST|primary|node|member|replica

- name: host-reboot-loop
  on: host
  at: api-gw
  mapped: true
  description: one host is down for 45s every 2m
  headline: One host of ${place} is down for 45s every 2m
  command: chaos node crash --nodes ${first} --duration 45s
  settles: true
  every: 2m
  aims: [{ metric: up|node_boot_time_seconds|process_start_time_seconds }, { metric: process_.*, when: changes }]

- defines: chaos scrape drop
  name: host-vanished
  on: host
  at: api-gw
  risk: alerts lose their data
  description: service discovery loses the targets of one host
  command: chaos scrape drop --node ${first}
  settles: true
  blindSpotOf: host-down
  aims: [{ when: absent }]
  drill: [lost-telemetry]
  classes:
    - label: lost-telemetry
      order: 139
      description: the monitoring system has lost targets or their metrics
      aliases: [missing-metrics]
      hint: compare the number of targets and series with an earlier time (promql 'count by (job) (up)')
      repair: >-
        find the targets that are down or missing (promql up). The shell has no tool for the monitoring system, so claim the
        fault and wait for it to end
  phrases: []

- name: hosts-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all targets
  command: chaos scrape drop
  settles: true
  aims: [{ when: absent }]

- defines: chaos host cpu-hog
  family: host-cpu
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
  drill: [slow-node]
  cause: [cpu-hog]
  classes:
    - label: cpu-hog
      refines: slow-node
      description: another process uses up the CPUs
      repair: find the busy process that is not the server (ssh {node} ps aux), and end it (ssh {node} sudo kill PID)
  phrases:
    - kind: fault
      topic: cpu
      command: chaos host cpu-hog --threads {assumed:16} --nodes {nodes}
      priority: 610
      rank: 150
      match:
        - job|process|script|cron|backup|neighbor|neighbour ~ hog*|consum*|peg*|eat*|saturat*|uses|using|pins ~ cpu*|cores
        - cpu hog
        - noisy neighbor|neighbour
        - runaway process
    - kind: symptom
      topic: cpu
      command: chaos host cpu-hog --threads {assumed:16} --nodes {nodes}
      priority: 610
      rank: 170
      match: [cpu* ~ pegged|pinned|saturat*|maxed|PERCENT_ALL, PERCENT_ALL cpu]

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

- defines: chaos host memory-leak
  family: host-memory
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
  drill: [memory]
  classes:
    - label: memory
      order: 132
      description: a host is short of memory
      aliases: [memory-leak, oom]
      alerts: [HostMemoryLow, HostOomKill]
      hint: compare available memory and OOM kills across nodes (ssh NODE free -h)
      repair: >-
        find the largest process (ssh {node} ps aux), and end it (ssh {node} sudo kill PID). If it is the server itself, hand it
        over (escalate application --node {nodes} --evidence 'it leaks memory')
  phrases:
    - kind: fault
      topic: memory
      command: chaos host memory-leak --process server --rate {assumed:200MiB/s} --nodes {nodes}
      priority: 610
      rank: 140
      match: [memory leak*, leak* memory]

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
    composeCheck: docker compose ps -a ${containers}
    repair: ssh ${nodes} sudo systemctl start ${unit}
    composeRepair: docker compose start ${containers}

- defines: chaos host log-growth
  family: host-disk-space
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
  drill: [disk]
  cause: [disk-full]
  phrases:
    - kind: fault
      topic: logs
      command: chaos host log-growth --rate {assumed:1GiB/s} --nodes {nodes}
      priority: 610
      rank: 70
      match: [log|logs|logging ~ fill* ~ $disk|root]

- name: host-disk-growing
  on: host
  at: api-gw
  risk: the machine runs out of disk space
  description: a log grows steadily, and fills the disk of one host in 80m
  command: chaos host log-growth --rate ${0.2*disk}MiB/s --nodes ${first}
  buildUp: 15m
  aims: [{ metric: *space, when: predicted }]

- defines: chaos host inode-leak
  family: host-inodes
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
  drill: [disk]
  cause: [inodes]
  classes:
    - label: inodes
      refines: disk
      description: small files have used up the inodes of a disk
      repair: >-
        find the directory with the most files (ssh {node} sudo du --inodes -s '/var/spool/*'), stop the unit of that name
        (ssh {node} sudo systemctl stop NAME), and delete the directory (ssh {node} sudo rm -r /var/spool/NAME)
  phrases:
    - kind: fault
      topic: inodes
      command: chaos host inode-leak --rate {assumed:100000/s} --nodes {nodes}
      priority: 610
      rank: 60
      match: [out of inodes, inode* ~ exhaust*|leak*, exhaust* ~ inodes]

- defines: chaos host io-hog
  name: host-disk-saturated
  on: host
  at: api-gw
  description: a backup saturates the disk of one host
  command: chaos host io-hog --nodes ${first}
  aims:
    - { metric: node_disk_(io|read).*|node_pressure_io_.*|node_procs_blocked }
    - { metric: node_cpu_seconds_total, selects: { mode: iowait }, rejects: { mode: user } }
  drill: [disk]
  cause: [io-hog]
  classes:
    - label: io-hog
      refines: disk
      description: another process saturates a disk
      repair: find the process that saturates the disk, as runbook slow-disk shows, and end it (ssh {node} sudo kill PID)
  phrases:
    - kind: fault
      topic: io
      command: chaos host io-hog --depth {assumed:200} --nodes {nodes}
      priority: 610
      rank: 100
      match: [saturat*|hog*|thrash* ~ $disk|io|iops, $disk|io|iops ~ saturated]

- name: host-disk-overloaded
  on: host
  at: api-gw
  description: 256 reads wait for the disk of one host, and each takes 0.5s
  command: chaos host io-hog --depth 256 --nodes ${first}
  aims: [{ metric: node_disk_(io_now|io_time_weighted.*|read_time.*) }]

- defines: chaos host fd-leak
  family: host-files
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
  drill: [file-descriptors]
  classes:
    - label: file-descriptors
      order: 134
      description: a process or host has run out of file descriptors
      aliases: [fd-leak, fds]
      alerts: [HostFileDescriptorsHigh, ProcessFileDescriptorsHigh]
      hint: compare open files with their limits (promql process_open_fds)
      repair: >-
        find the process with the most open files (ssh {node} sudo lsof -n), and end it (ssh {node} sudo kill PID). If it is the
        server itself, hand it over (escalate application --node {nodes} --evidence 'it leaks files')
  phrases:
    - kind: fault
      topic: descriptors
      command: chaos host fd-leak --rate {assumed:500000/s} --nodes {nodes}
      priority: 610
      rank: 120
      match: [descriptor*|fd|fds ~ leak*|exhaust*, leak*|out ~ descriptors|fds, too many open files]

- defines: chaos host connection-flood
  name: host-conntrack-full
  on: host
  at: api-gw
  description: short connections fill the tracking table of one host
  command: chaos host connection-flood --rate 3000/s --nodes ${first}
  aims: [{ metric: node_nf_conntrack_entries|node_sockstat_TCP_tw }]
  drill: [conntrack]
  classes:
    - label: conntrack
      order: 136
      description: a host's connection tracking table is full
      aliases: [connection-flood]
      alerts: [HostConntrackHigh]
      hint: compare tracked connections with their limit (promql node_nf_conntrack_entries)
      repair: find the process with the most connections (ssh {node} sudo ss -tnp), and end it (ssh {node} sudo kill PID)
  phrases:
    - kind: fault
      topic: conntrack
      command: chaos host connection-flood --rate {assumed:100000/s} --nodes {nodes}
      priority: 610
      rank: 130
      match: [conntrack ~ full|fills|filled|exhaust*|overflow*, connection|syn flood]

- defines: chaos host nic-errors
  name: host-nic-errors
  on: host
  at: api-gw
  description: the interface of one host loses 5% of its frames
  command: chaos host nic-errors --nodes ${first}
  settles: true
  aims: [{ metric: node_network_.*_errs_total|node_netstat_Tcp_(InErrs|RetransSegs) }]
  drill: [message-loss]
  phrases:
    - kind: fault
      topic: nic
      command: chaos host nic-errors --probability {percent:10%} --nodes {nodes}
      priority: 600
      rank: 30
      match: [nic|interface|crc|fcs errors, bad|faulty|flaky|failing nic|optic|transceiver|cable, nic ~ $fail|flap*]

# Types that the plan of this file does not run.
- defines: chaos node restart
  drill: [crash]
  phrases: []

- defines: chaos node pause
  drill: [pause, slow-node]
  phrases:
    - kind: fault
      topic: pause
      command: chaos node pause --nodes {nodes}
      priority: 620
      rank: 140
      match:
        - gc|collection|vm pause*|stall*
        - stop the world
        - sigstop*
        - $node $be? $be? freezes|froze|frozen|hangs|hung|paused|pauses|suspended|stalls|stalled|deadlock*
        - START stalls|stalled|freezes|froze|hangs|hung for DURATION
    - kind: symptom
      topic: pause
      command: chaos node pause --nodes {nodes}
      priority: 620
      rank: 150
      match:
        - $machine $be? stops|stopped|ceases|ceased $answering
        - $machine $be? $be? unresponsive
    - kind: action
      topic: resume
      ends: [pause]
      priority: 620
      rank: 10
      match: [sigcont, unpaus*|unfroze ~ $node]
    - kind: recovery
      ends: [pause]
      priority: 620
      rank: 60
      match: [$node ~ $answering|responsive|responds|answers|replies again]

- defines: chaos node slow
  drill: [slow-node]
  phrases:
    - kind: fault
      topic: cpu
      command: chaos node slow --factor {factor:10} --nodes {nodes}
      priority: 610
      rank: 160
      match: [cpu* ~ throttl*|steal|starv*, thermal* throttl*]

- defines: chaos node resize
  drill: [slow-node]
  phrases: []

- defines: chaos node disk
  drill: [disk]
  phrases:
    - kind: fault
      topic: disk-full
      command: chaos node disk --fault full --nodes {nodes}
      priority: 610
      rank: 80
      match:
        - $disk ~ full|fills|filled
        - $disk ~ PERCENT_ALL
        - out of disk|space|storage
        - no space left
        - enospc
        - full $disk
        - fill* up? the? data? $disk
        - fills|filled up? var|root
    - kind: fault
      topic: disk
      command: chaos node disk --fault stall --nodes {nodes}
      priority: 610
      rank: 90
      match:
        - $disk|fsync|io ~ stall*|hang*|hung|frozen|freez*|froze|stuck|unresponsive
        - $disk ~ fails|failed|failure|dies|died
        - failed|dead $disk
    - kind: fault
      topic: disk
      command: chaos node disk --fault slow --latency {duration:200ms} --nodes {nodes}
      priority: 610
      rank: 110
      match:
        - $slow|failing $disk|fsync*|io
        - $disk|fsync* ~ $slow
        - $disk|fsync*|io ~ latency|latencies|duration|await ~ $up|DURATION
        - $disk|fsync* ~ latency|latencies ~ ~ DURATION
        - $up $disk|fsync* latency
        - fsync* ~ takes|taking|took|$up ~ DURATION
        - burst credits|balance ~ exhausted|depleted
        - iowait ~ $up
        - io wait ~ $up
        - raid ~ $fail|degrad*|rebuild*
        - write cache ~ disabled|off
        - fsync* ~ to DURATION
    - kind: action
      topic: replace-disk
      ends: [disk, disk-full]
      priority: 610
      rank: 20
      match: [replac*|swap* ~ $disk, $disk ~ replaced|swapped, raid ~ replaced, replac* ~ raid, mov*|migrat* ~ faster $disk]

- defines: chaos node lie
  drill: [lying-node]
  phrases: []

- defines: chaos unit stop
  drill: [crash]
  phrases:
    - kind: action
      topic: stop
      command: chaos unit stop --nodes {nodes}
      priority: 620
      rank: 170
      match:
        - stopped|stops|shut down? the? HOST|leader|primary
        - stopped|stops $system on HOST
        - $machine $be? shut down
        - stop|stops|stopped $system on HOST
        - it $be shut down
        - shutdown of $system on HOST

- defines: chaos scrape duplicate
  drill: []
  phrases: []

- defines: chaos scrape linger
  drill: []
  phrases: []

- defines: chaos scrape fail
  drill: [lost-telemetry]
  phrases: []

- defines: chaos monitoring stop
  drill: [lost-telemetry]
  phrases: []
