runbook: postgres-wal
symptom: WAL fills the disk of a PostgreSQL server
alerts: [PostgresSlotRetainsWal, PostgresSlotInactive, PostgresArchiveFailing]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Find what keeps the WAL
  why: If the page names no host, patronictl list shows the primary. Never delete files in pg_wal. The server needs them to recover, and removes them itself once nothing else does.
  run: |
    ssh $NODE df -h /var/lib/postgresql/15/main
    psql -h $NODE -c 'SELECT slot_name, active, pg_size_pretty(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)) AS retained FROM pg_replication_slots' -c 'SELECT failed_count, last_failed_time, last_archived_time FROM pg_stat_archiver'
  done: { typed: pg_replication_slots }
  choose: [slot without a consumer, slot of a standby, archiving fails]
- do: Drop the slot, if its consumer will not return in time
  if: slot without a consumer
  why: The consumer must then start again from a full copy. Patroni drops the slot of a lost member itself. In a drill, claim inactive-slot.
  run: psql -h $NODE -c "SELECT pg_drop_replication_slot('$SLOT')"
  done: { did: chaos postgres drop-slot }
- do: Check whether that standby can write
  if: slot of a standby
  why: Keep its slot, or it will need a new copy. In the next runbook, NODE is the standby.
  run: ssh $STANDBY iostat -x
  done: { typed: iostat }
  choose: [disk busy, disk idle]
- do: Repair its disk
  if: disk busy
  run: runbook slow-disk
  done: { typed: runbook slow-disk }
- do: Check its path to the primary
  if: disk idle
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Send the error to the owners of the archive
  if: archiving fails
  why: An archive_command that always succeeds frees the disk too, but leaves a gap that no backup can be restored across. In a drill, claim archive-failure.
  run: ssh $NODE sudo grep archive /var/log/postgresql/postgresql-15-main.log | tail -3 | escalate application --node $NODE
  done: { did: chaos escalate }
- do: Wait until the archiver has caught up
  if: archiving fails
  run: while ssh $NODE sudo ls /var/lib/postgresql/15/main/pg_wal/archive_status | grep -c ready | grep '...'; do sleep 15; done
  done: { typed: archive_status }
- do: Take a checkpoint
  why: Only a checkpoint removes WAL files.
  run: psql -h $NODE -c CHECKPOINT
  done: { did: chaos postgres checkpoint }
