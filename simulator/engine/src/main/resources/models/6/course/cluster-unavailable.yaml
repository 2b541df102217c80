name: cluster-unavailable
description: etcd has lost its quorum. Restore it without losing data.
start: 2026-11-15T22:50:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

hosts:
  default: { disk: 10GiB }

consensus: { dataOwnership: true }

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
  - id: owner
    cause: owner
    at: [40s, 90s]
    fault: chaos etcd chown --owner root --nodes followers && chaos unit restart --nodes followers
  - id: full-disks
    cause: full-disks
    at: [40s, 90s]
    fault: chaos host log-growth --rate 1GiB/s --nodes followers
  - id: first-machine
    cause: two-failures
    at: [40s, 45s]
    fault: chaos node crash --kind power --nodes follower
  - id: then-process
    cause: two-failures
    at: [50s, 55s]
    fault: chaos node crash --kind kill --nodes leader

drill:
  level: 3
  title: etcd has no quorum
  briefing: >
    You are on call for a three-member etcd cluster. There is no recent snapshot, so the members
    hold the only copies of the data. Wait for the page, then restore service and all three members
    without losing an acknowledged write.
  runbook: quorum-loss
  pages: [MemberWithoutLeader, WriteQuorumFailures]
  missingAlerts:
    - UnitCrashLooping
    - HostDiskFull
    - PodCrashLooping
    - NodeNotReady
    - PodNotReady
    - StatefulSetMajorityNotReady
  perJobAlerts: true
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
        quorum, so it had to become a new cluster, by one start with `ETCD_FORCE_NEW_CLUSTER=true`
        or from a fresh snapshot of its own data. It had been the leader and had every acknowledged
        write. The others then joined empty, one at a time, with the settings from `member add`.
    - name: owner
      debrief: >
        A maintenance job had given the data directories of two members to root, so both exited with
        `error listing data dir`. Their data was intact, and `chown` restored the quorum.
    - name: full-disks
      debrief: >
        Logs filled the filesystems of two members, which exited with `no space left on device`.
        Their data was intact. Stopping the writers and deleting the logs restored the quorum.
    - name: two-failures
      debrief: >
        One machine lost power, and then the etcd process of another was killed. Starting that
        process restored the quorum at once, while the machine needed the data center. Two members
        need not be down for the same reason.
