name: writes-rejected
description: Writes to etcd fail although all members are up. Restore them.
start: 2026-11-11T11:15:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

consensus:
  backend: { quota: 16MiB, initialData: 6MiB }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  - id: running-import
    cause: running-import
    at: [40s, 90s]
    fault: chaos etcd runaway-writer --rate 4MiB
  - id: low-quota
    cause: low-quota
    at: [40s, 90s]
    fault: >
      chaos etcd configure --quota 4MiB --nodes 1/role:etcd &&
      chaos unit restart --nodes 1/role:etcd
  - id: stalled-disk
    cause: stalled-disk
    at: [40s, 90s]
    fault: chaos node disk --fault stall --nodes followers
  - id: busy-disks
    cause: busy-disks
    at: [40s, 90s]
    fault: chaos host io-hog --depth 1024 --nodes followers

drill:
  level: 2
  title: Writes to etcd fail
  briefing: >
    You are on call for a three-member etcd cluster. All of its members are up, and should have the
    same settings in /etc/default/etcd. Batch jobs share the cluster and its hosts with the
    configuration service; you may stop them. Old revisions of keys need not be kept. Wait for the
    page, then restore writes.
  runbook: etcd-quota
  pages: [EtcdWritesRejected, MemberWithoutLeader, WriteQuorumFailures, RequestsUnanswered]
  missingAlerts: [EtcdDatabaseNearQuota, EtcdFsyncSlow, HostDiskSaturated]
  debrief: >
    The error tells two kinds of failure apart. `database space exceeded` is the NOSPACE alarm,
    which etcd never clears by itself. A timeout means that a quorum of members cannot persist the
    write.
  stakeholders:
    - from: Security team
      kind: wrong-lead
      text: Could the certificates of etcd have expired?
  causes:
    - name: running-import
      debrief: >
        A bulk import overwrote one key with large values until the database reached its quota, and
        it kept retrying. Without stopping it first, the database fills again within seconds.
        Compaction frees pages inside the file, defragmentation shrinks the file, and only then does
        disarming last.
    - name: low-quota
      debrief: >
        One member was restarted with a quota below the size of its live data, as
        `etcd_server_quota_backend_bytes` showed. Its alarm stopped the writes of the whole cluster.
        There was nothing to compact: the member needed its former quota and a restart before the
        alarm could be disarmed.
    - name: stalled-disk
      debrief: >
        There was no alarm. The disks of both followers stopped completing writes, as `iostat -x`
        showed, and no other process used them. The data center had to replace them.
    - name: busy-disks
      debrief: >
        There was no alarm. Maintenance jobs saturated the disks of both followers, so the leader
        got no timely acknowledgment. `ps` showed each job in state D.
