name: slow-commits
description: An etcd member is slow to persist its log. Restore its latency.
start: 2026-11-07T01:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  - id: failing-disk
    cause: failing-disk
    at: [40s, 90s]
    fault: chaos node disk --fault slow --latency 400ms --nodes 1/role:etcd
  - id: backup
    cause: backup
    at: [40s, 90s]
    fault: chaos host io-hog --depth 200 --nodes 1/role:etcd
  - id: two-jobs
    cause: two-jobs
    at: [40s, 90s]
    fault: chaos host io-hog --depth 200 --nodes 2/role:etcd
  - id: job-and-disk
    cause: job-and-disk
    at: [40s, 60s]
    fault: chaos host io-hog --depth 200 --nodes leader
  - id: worn-disk
    cause: job-and-disk
    at: [40s, 60s]
    fault: chaos node disk --fault slow --latency 400ms --nodes leader

drill:
  level: 2
  title: Slow WAL syncs
  briefing: >
    You are on call for a three-member etcd cluster. Maintenance jobs run on its hosts at night, and
    any of them can be run again later. The data center team looks after the hardware. Wait for the
    page, then restore the latency of the affected member.
  runbook: slow-disk
  pages: [EtcdFsyncSlow]
  perJobAlerts: true
  debrief: >
    etcd syncs every write to its WAL, so disk latency becomes write latency. Moving leadership away
    from a slow member protects users while you look for the cause, but it repairs nothing.
  stakeholders:
    - from: Network team
      kind: wrong-lead
      text: Every commit needs a round trip between the members. Could the network be slow?
  causes:
    - name: failing-disk
      debrief: >
        The disk itself was slow: latency was high although no other process used it. That is a
        hardware fault, which the data center team repairs.
    - name: backup
      debrief: >
        A maintenance job kept the disk queue full, and every fsync waited behind its reads. `ps`
        showed it in state D. Stopping the job restored the latency.
    - name: two-jobs
      debrief: >
        Maintenance jobs saturated the disks of two members, so every quorum included a slow one and
        moving leadership could not help. `ps` showed each job in state D.
    - name: job-and-disk
      debrief: >
        A maintenance job ran on a disk that was also failing. Stopping the job only halved the
        latency, and the data center had to replace the disk. Measure again after a repair.
