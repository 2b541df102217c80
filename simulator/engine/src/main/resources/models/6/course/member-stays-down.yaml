name: member-stays-down
description: An etcd member does not come back. Restore three members.
start: 2026-11-10T04:45:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: etcd, count: 1, version: 3.5.17, spare: true }
    - { role: client }

hosts:
  default: { disk: 10GiB }
  escalation: { beyondRepair: [machine] }

consensus: { dataOwnership: true }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  - id: machine
    cause: machine
    at: [40s, 90s]
    fault: chaos node crash --kind power --nodes leader
  - id: data-directory
    cause: data-directory
    at: [40s, 90s]
    fault: chaos etcd lose-data --nodes leader
  - id: owner
    cause: owner
    at: [40s, 90s]
    fault: chaos etcd chown --owner root --nodes leader && chaos unit restart --nodes leader
  - id: full-disk
    cause: full-disk
    at: [40s, 90s]
    fault: chaos host log-growth --rate 1GiB/s --nodes leader

drill:
  level: 2
  title: A member does not come back
  briefing: >
    You are on call for a three-member etcd cluster. The host etcd-3 is a spare with etcd installed;
    its settings are in /etc/default/etcd. The data center has no replacement parts this week.
    Wait for the page, then restore three healthy voting members.
  runbook: member-down
  pages: [MemberWithoutLeader]
  missingAlerts:
    - UnitCrashLooping
    - HostDiskFull
    - PodCrashLooping
    - NodeNotReady
    - HostDiskFilling
    - PodNotReady
  debrief: >
    Read the log before you replace a member: only a lost machine or lost data requires it. Then
    remove the failed member first. Adding first raises the quorum to three of four while only two
    members work, and etcd refuses that by default. The new member joins only if it starts with the
    settings that `member add` prints.
  causes:
    - name: machine
      debrief: >
        The machine failed for good: SSH did not answer, and the data center could not repair it.
        The member had to be removed and the spare added in its place.
    - name: data-directory
      debrief: >
        The member lost its data directory. It exited at every start, because the cluster already
        knew its ID and it had forgotten its votes and its log. It had to be removed. Adding it
        again, or the spare, creates a member with a new ID that receives a snapshot.
    - name: owner
      debrief: >
        A maintenance job had given the data directory to root, so etcd exited with `error listing
        data dir` at every start. The data was intact, and `chown` was enough. Replacing the member
        would have discarded it for nothing.
    - name: full-disk
      debrief: >
        An agent's log filled the root filesystem, and etcd exited with `no space left on device`.
        `df -h` and `du` led to the file, and `lsof` to its writer, which had to be stopped first.
        The member needed no replacement.
