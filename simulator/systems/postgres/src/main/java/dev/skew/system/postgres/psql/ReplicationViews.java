package dev.skew.system.postgres.psql;

import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.Slot;
import dev.skew.system.postgres.engine.Statistics;
import dev.skew.system.postgres.engine.Statistics.Stat;
import dev.skew.system.postgres.engine.Wal;
import dev.skew.system.postgres.engine.WalReceiver;
import dev.skew.system.postgres.engine.WalSender;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The rows of the views of replication, archiving and the WAL. */
record ReplicationViews(Snapshot snapshot) {

  private Postgres server() {
    return snapshot.server();
  }

  private Wal wal() {
    return server().data().wal();
  }

  List<Row> senders() {
    return server().senders().all().stream().map(this::sender).toList();
  }

  /** A standby writes and flushes in one step. */
  private Row sender(WalSender sender) {
    String name = sender.standby().name();
    Row row = ActivityViews.identity(sender.pid(), Role.REPLICATOR, name);
    if (!snapshot.connection().canMonitor()) {
      return row;
    }
    return new ActivityViews(snapshot)
        .client(row, sender.pid(), sender.standby(), sender.startedNanos())
        .put("backend_xmin", Identifiers.xid(sender.xmin()))
        .put("state", sender.isStreaming() ? "streaming" : "catchup")
        .put("sent_lsn", sender.sentLsn())
        .unlessEmpty("write_lsn", sender.flushLsn())
        .unlessEmpty("flush_lsn", sender.flushLsn())
        .unlessEmpty("replay_lsn", sender.replayLsn())
        .put("write_lag", lag(sender.flushLagNanos()))
        .put("flush_lag", lag(sender.flushLagNanos()))
        .put("replay_lag", lag(sender.replayLagNanos()))
        .put(
            "sync_priority",
            server().isInRecovery() ? 0 : server().parameters().standbyNames().priority(name))
        .put("sync_state", server().senders().syncState(sender))
        .time("reply_time", sender.replyWallNanos());
  }

  private static @Nullable Duration lag(OptionalLong nanos) {
    return nanos.isPresent() ? Duration.ofNanos(nanos.getAsLong()) : null;
  }

  List<Row> receiver() {
    WalReceiver receiver = server().receiver();
    if (receiver.streamingFrom().isEmpty()) {
      return List.of();
    }
    Row row = new Row().put("pid", receiver.pid());
    if (snapshot.connection().canMonitor()) {
      row.put("status", "streaming")
          .put("receive_start_lsn", Wal.segmentOf(receiver.startLsn()) * Wal.SEGMENT_BYTES)
          .put("written_lsn", wal().endLsn())
          .put("flushed_lsn", wal().flushLsn())
          .put("received_tli", wal().timeline().id())
          .time("last_msg_receipt_time", receiver.receiptWallNanos())
          .put("latest_end_lsn", wal().endLsn())
          .unlessEmpty("slot_name", server().data().upstreamSlot())
          .put("sender_host", receiver.streamingFrom().get().name())
          .put("sender_port", Postgres.PORT)
          .put("conninfo", new Settings(snapshot.session()).show("primary_conninfo"));
    }
    return List.of(row);
  }

  List<Row> slots() {
    return server().data().slots().stream().map(this::slot).toList();
  }

  private Row slot(Slot slot) {
    OptionalLong safeBytes = server().checkpointer().safeWalBytes(slot);
    Row row =
        new Row()
            .put("slot_name", slot.name())
            .put("slot_type", slot.isLogical() ? "logical" : "physical")
            .put("active", slot.activePid() != 0)
            .unlessEmpty("active_pid", slot.activePid())
            .put(slot.isLogical() ? "catalog_xmin" : "xmin", Identifiers.xid(slot.xmin()))
            .unlessEmpty("restart_lsn", slot.isLost() ? 0 : slot.restartLsn())
            .unlessEmpty("wal_status", server().checkpointer().walStatus(slot))
            .put("safe_wal_size", safeBytes.isPresent() ? safeBytes.getAsLong() : null);
    return slot.isLogical()
        ? row.put("plugin", AdminFunctions.PLUGIN)
            .put("datoid", Identifiers.DATABASES.get(Database.NAME))
            .put("database", Database.NAME)
            .unlessEmpty("confirmed_flush_lsn", slot.restartLsn())
        : row;
  }

  List<Row> archiver() {
    Statistics statistics = server().statistics();
    long archived = statistics.get(Stat.ARCHIVED_COUNT);
    long failed = statistics.get(Stat.ARCHIVE_FAILED_COUNT);
    return List.of(
        new Row()
            .put("archived_count", archived)
            .put(
                "last_archived_wal",
                archived == 0 ? null : wal().fileName(server().data().unarchivedSegment() - 1))
            .time("last_archived_time", statistics.get(Stat.LAST_ARCHIVED))
            .put("failed_count", failed)
            .put(
                "last_failed_wal",
                failed == 0 ? null : wal().fileName(statistics.get(Stat.ARCHIVE_FAILED_SEGMENT)))
            .time("last_failed_time", statistics.get(Stat.LAST_ARCHIVE_FAILED))
            .time("stats_reset", statistics.get(Stat.LAST_RESET)));
  }

  List<Row> checkpoint() {
    long redo = server().data().redoLsn();
    return List.of(
        new Row()
            .put("checkpoint_lsn", redo)
            .put("redo_lsn", redo)
            .put("redo_wal_file", wal().fileName(Wal.segmentOf(redo)))
            .put("timeline_id", wal().timeline().id()));
  }

  List<Row> walFiles() {
    return files("pg_ls_waldir", wal().firstSegment(), wal().segments(), "", Wal.SEGMENT_BYTES);
  }

  List<Row> archiveStatus() {
    long first = server().data().unarchivedSegment();
    return files("pg_ls_archive_statusdir", first, server().archiver().backlog(), ".ready", 0);
  }

  private List<Row> files(String function, long first, long count, String suffix, long size) {
    if (!snapshot.connection().canMonitor()) {
      throw new SqlError("permission denied for function " + function);
    }
    return LongStream.range(first, first + count)
        .mapToObj(
            segment -> new Row().put("name", wal().fileName(segment) + suffix).put("size", size))
        .toList();
  }
}
