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
  escalation: { beyondRepair: [machine] }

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

drill:
  level: 2
  title: A member does not come back
  briefing: >
    You are on call for a three-member etcd cluster. The host etcd-3 is a spare with etcd installed;
    it starts when it is added to the cluster. The data center has no replacement parts this week.
    Wait for the page, then restore three healthy voting members.
  runbook: member-down
  pages: [MemberWithoutLeader, UnitCrashLooping]
  debrief: >
    Remove the failed member before you add its replacement. Adding first raises the quorum to three
    of four while only two members work, and etcd refuses that by default.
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
