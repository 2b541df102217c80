name: wal-grows
description: WAL piles up on the PostgreSQL primary. Stop it before the disk is full.
start: 2026-11-14T01:15:00Z
duration: 3m

topology:
  nodes:
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }

hosts:
  default: { dataDisk: 20GiB }
  escalation: { repair: 1m }

workloads:
  - name: orders
    target: postgres
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { write: 1 }
    start: 5s

timeline:
  - { id: switchover, benign: true, at: 15s, fault: chaos patroni switchover }
  - id: import
    benign: true
    at: 57s
    fault: chaos postgres bulk-load --wal 12MiB --transactions 10/s
  - id: slot
    cause: slot
    at: [55s, 57s]
    fault: chaos postgres abandoned-slot --name search_index
  - id: archive
    cause: archive
    at: [55s, 57s]
    fault: chaos postgres archive-failure
  - id: firewall
    cause: firewall
    at: [55s, 57s]
    fault: chaos network partition --cause firewall --nodes follower/role:postgres --peers leader/role:postgres
  - id: slow-link
    cause: slow-link
    at: [55s, 57s]
    fault: chaos network bandwidth --cause qdisc --rate 10Mbit --nodes follower/role:postgres --peers leader/role:postgres
  - id: stalled-disk
    cause: stalled-disk
    at: [55s, 57s]
    fault: chaos node disk --fault stall --nodes follower/role:postgres
  - id: switch
    cause: switch
    at: [55s, 57s]
    fault: chaos network partition --cause switch --nodes follower/role:postgres --peers leader/role:postgres

drill:
  level: 2
  title: WAL keeps growing
  briefing: >
    You are on call for three PostgreSQL servers that Patroni manages. The nightly import is about to
    start, and should keep running. Only the two standbys need to follow the primary. Point-in-time
    recovery must remain possible; the application team runs the backups. Wait for the page, then
    keep the disk from filling.
  runbook: postgres-wal
  pages:
    - PostgresSlotRetainsWal
    - PostgresArchiveFailing
    - HostDiskFull
    - PostgresDown
    - PostgresNoPrimary
    - PatroniNoLeader
  missingAlerts:
    - PostgresSlotInactive
    - PostgresReplicaLag
    - PostgresStandbyNotStreaming
    - HostDiskSaturated
  perJobAlerts: true
  debrief: >
    The import only set the pace. PostgreSQL keeps each WAL file until it is archived and no slot
    needs it, and removes it at the next checkpoint. It crashes when the disk is full. Deleting files
    in `pg_wal` by hand can leave it unable to start.
  causes:
    - name: slot
      debrief: >
        A logical replication slot had no consumer. `pg_replication_slots` showed it as inactive,
        with a position that did not move. Dropping it let the next checkpoint free the space.
        `max_slot_wal_keep_size` would have limited the damage.
    - name: archive
      debrief: >
        `archive_command` failed, as `pg_stat_archiver` and the server's log showed. Only the owners
        of the archive could repair it, after which the archiver caught up. Replacing the command
        with `/bin/true` would have freed the disk, but also ended point-in-time recovery.
    - name: firewall
      debrief: >
        The slot belonged to a standby, which firewall rules on its host had cut off from the
        primary. It still reached etcd, so Patroni kept the slot. Dropping the slot would have cost
        the standby its WAL.
    - name: slow-link
      debrief: >
        The slot was active, but a qdisc limited the standby's link to less than the rate of the
        import. `tc qdisc show` listed the limit, and the standby caught up without it.
    - name: stalled-disk
      debrief: >
        The slot belonged to a standby whose disk completed no writes, so it could not flush what it
        received. `iostat -x` showed it, and the data center had to replace the disk.
    - name: switch
      debrief: >
        The slot belonged to a standby that a switch had cut off from the primary. Its host was
        clean and `ping` lost every packet, so the repair needed the network team.
