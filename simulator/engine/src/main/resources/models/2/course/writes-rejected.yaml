name: writes-rejected
description: etcd serves reads but rejects writes. Restore them.
start: 2026-11-11T11:15:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

consensus:
  backend: { quota: 16MiB }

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
  - id: finished-import
    cause: finished-import
    at: [40s, 90s]
    fault: chaos etcd runaway-writer --rate 4MiB --duration 20s

drill:
  level: 2
  title: etcd rejects writes
  briefing: >
    You are on call for a three-member etcd cluster. All of its members are up. Batch jobs share it
    with the configuration service; you may scale a batch job down. Old revisions of keys need not
    be kept. Wait for the page, then restore writes.
  runbook: etcd-quota
  pages: [EtcdWritesRejected]
  debrief: >
    The NOSPACE alarm takes three steps, in this order. Compaction frees pages inside the file,
    defragmentation shrinks the file on each member, and only then does disarming last.
    Defragmentation blocks a member, so do one at a time.
  causes:
    - name: running-import
      debrief: >
        A bulk import overwrote one key with large values until the database reached its quota, and
        it kept retrying. Without stopping it first, the database fills again within seconds.
    - name: finished-import
      debrief: >
        A bulk import overwrote one key with large values until the database reached its quota, and
        then gave up. The alarm stayed, because etcd never clears it by itself.
