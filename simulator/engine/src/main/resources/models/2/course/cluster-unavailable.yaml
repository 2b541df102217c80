name: cluster-unavailable
description: etcd has lost its quorum. Restore it without losing data.
start: 2026-11-15T22:50:00Z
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
  - id: power
    cause: power
    at: [40s, 90s]
    fault: chaos node crash --kind power --nodes followers
  - id: data-directories
    cause: data-directories
    at: [40s, 90s]
    fault: chaos etcd lose-data --nodes followers

drill:
  level: 3
  title: etcd has no quorum
  briefing: >
    You are on call for a three-member etcd cluster. There is no recent snapshot, so the members
    hold the only copies of the data. Wait for the page, then restore service and all three members
    without losing an acknowledged write.
  runbook: quorum-loss
  pages: [MemberWithoutLeader, WriteQuorumFailures, UnitCrashLooping]
  debrief: >
    Find out whether the failed members still have their data before you do anything else.
    `--force-new-cluster` cannot be undone, and it discards every write that the surviving member
    lacks.
  causes:
    - name: power
      debrief: >
        Both followers lost power, but their disks were intact. The quorum returned as soon as the
        data center had restored the machines. Forcing a new cluster would have left two members
        that must be erased before they can rejoin.
    - name: data-directories
      debrief: >
        Both followers lost their data directories. The survivor could not remove them without a
        quorum, so it had to become a new cluster, with `--force-new-cluster` or from a fresh
        snapshot of its own data. It had been the leader and had every acknowledged write. The
        others then joined empty, one at a time.
