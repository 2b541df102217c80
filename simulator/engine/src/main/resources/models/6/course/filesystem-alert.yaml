name: filesystem-alert
description: An etcd host cannot write to its disk. Restore the member.
start: 2026-11-04T14:30:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

hosts:
  default: { disk: 10GiB }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  - id: log
    cause: log
    at: [40s, 90s]
    fault: chaos host log-growth --rate 1GiB/s --nodes 1/role:etcd
  - id: two-logs
    cause: two-logs
    at: [40s, 90s]
    fault: chaos host log-growth --rate 1GiB/s --nodes 2/role:etcd
  - id: archive
    cause: archive
    at: [40s, 90s]
    fault: chaos node disk --fault full --nodes 1/role:etcd
  - id: inodes
    cause: inodes
    at: [40s, 90s]
    fault: chaos host inode-leak --rate 100000/s --nodes 1/role:etcd

drill:
  level: 2
  title: No space left on device
  briefing: >
    You are on call for a three-member etcd cluster. Each host has one filesystem, which etcd shares
    with the operating system and a few agents. The agents are not critical, and only the files of
    etcd must be kept. Wait for the page, then restore the affected host.
  runbook: disk-full
  pages: [HostDiskFull, HostInodesLow, MemberWithoutLeader, UnitCrashLooping, WriteQuorumFailures]
  perJobAlerts: true
  debrief: >
    Stop the writer before you clean up, or the space is gone again within seconds. Never delete the
    `member` directory of etcd to make room: a member without its WAL cannot start.
  causes:
    - name: log
      debrief: >
        An agent's log filled the root filesystem, and etcd exited when it could not write its WAL.
        `df -h` and `du` led to the file. Deleting it frees nothing while the writer has it open.
    - name: two-logs
      debrief: >
        Logs filled the filesystems of two hosts at once, which cost the cluster its quorum. The
        first host that you cleaned restored service, but not redundancy. One page can stand for
        several hosts, so query them all.
    - name: archive
      debrief: >
        A large file next to the data of etcd filled the filesystem. No process was writing it any
        more, so deleting that one file was the whole repair.
    - name: inodes
      debrief: >
        An agent filled its spool directory with small files until no inode was left. `df -h` showed
        free space although writes failed with ENOSPC; only `df -i` and `du --inodes` showed why.
