package dev.skew.system.postgres.engine;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.postgres.engine.Statistics.Stat;
import java.util.OptionalLong;

/** Takes checkpoints, or restartpoints on a standby. Only these remove WAL files. */
public final class Checkpointer {

  /**
   * One plus {@code checkpoint_completion_target}: {@code max_wal_size} covers this many cycles.
   */
  private static final double CYCLES = 1.9;

  private static final long WARNING_NANOS = 30 * SimTime.SECOND;

  private final Postgres server;
  private final Program program;
  private final DataDirectory data;
  private long lastNanos;

  Checkpointer(Postgres server) {
    this.server = server;
    this.program = server.program();
    this.data = server.data();
    this.lastNanos = program.nowNanos();
  }

  /** {@code CHECKPOINT}. */
  public void request() {
    run(Stat.CHECKPOINTS_REQ, "immediate force wait");
  }

  void onPromoted() {
    run(Stat.CHECKPOINTS_REQ, "force");
  }

  /** The column {@code wal_status} of a slot; empty if it reserves no WAL. */
  public String walStatus(Slot slot) {
    if (slot.restartLsn == 0) {
      return slot.isLost ? "lost" : "";
    }
    if (safeWalBytes(slot).orElse(0) < 0) {
      return "unreserved";
    }
    long retained = data.wal.endLsn() - slot.restartLsn;
    return retained > server.parameters().amount(Parameter.MAX_WAL_SIZE) ? "extended" : "reserved";
  }

  /** The column {@code safe_wal_size}; empty without a limit. */
  public OptionalLong safeWalBytes(Slot slot) {
    long limit = server.parameters().amount(Parameter.MAX_SLOT_WAL_KEEP_SIZE);
    if (limit < 0 || slot.restartLsn == 0) {
      return OptionalLong.empty();
    }
    long kept = Math.max(limit, server.parameters().amount(Parameter.WAL_KEEP_SIZE));
    long segment = Wal.segmentOf(slot.restartLsn) + Wal.segmentOf(kept) + 1;
    return OptionalLong.of(segment * Wal.SEGMENT_BYTES - data.wal.endLsn());
  }

  void onSecond() {
    long sinceNanos = program.nowNanos() - lastNanos;
    long bytes = data.replayed.lsn() - data.redoLsn;
    if (sinceNanos >= server.parameters().amount(Parameter.CHECKPOINT_TIMEOUT)) {
      run(Stat.CHECKPOINTS_TIMED, "time");
    } else if (bytes * CYCLES >= server.parameters().amount(Parameter.MAX_WAL_SIZE)) {
      if (sinceNanos < WARNING_NANOS && !server.isInRecovery()) {
        String text = "LOG:  checkpoints are occurring too frequently (%s seconds apart)";
        program.log(Level.INFO, text.formatted(sinceNanos / SimTime.SECOND));
      }
      run(Stat.CHECKPOINTS_REQ, "wal");
    }
  }

  private void run(Stat counter, String cause) {
    String name = server.isInRecovery() ? "restartpoint" : "checkpoint";
    program.log(Level.INFO, "LOG:  " + name + " starting: " + cause);
    lastNanos = program.nowNanos();
    server.statistics().add(counter, 1);
    if (!server.hasRoom()) {
      server.panic("could not write to file \"pg_logical/replorigin_checkpoint.tmp\"");
      return;
    }
    long dirtyBytes =
        Math.min(
            data.replayed.lsn() - data.redoLsn,
            server.parameters().amount(Parameter.SHARED_BUFFERS));
    server.statistics().add(Stat.BUFFERS_CHECKPOINT, dirtyBytes / Database.PAGE_BYTES);
    data.redoLsn = data.replayed.lsn();
    long removed = data.wal.removeBefore(firstNeededSegment());
    server.volume().disk().release(removed * Wal.SEGMENT_BYTES);
    program.log(
        Level.INFO,
        "LOG:  %s complete: wrote %s buffers; 0 WAL file(s) added, %s removed, 0 recycled"
            .formatted(name, dirtyBytes / Database.PAGE_BYTES, removed));
    if (!server.isInRecovery()) {
      server.commits().log(new WalRecord.Padding());
    }
  }

  private long firstNeededSegment() {
    long kept = data.wal.endLsn() - server.parameters().amount(Parameter.WAL_KEEP_SIZE);
    long lsn = Math.max(0, Math.min(data.redoLsn, kept));
    for (Slot each : data.slots.values()) {
      if (safeWalBytes(each).orElse(0) < 0) {
        invalidate(each);
      } else if (each.restartLsn > 0) {
        lsn = Math.min(lsn, each.restartLsn);
      }
    }
    long segment = Wal.segmentOf(lsn);
    return server.archiver().isOn() ? Math.min(segment, data.unarchivedSegment) : segment;
  }

  private void invalidate(Slot slot) {
    program.log(
        Level.INFO,
        "LOG:  invalidating slot \"%s\" because its restart_lsn %s exceeds max_slot_wal_keep_size"
            .formatted(slot.name(), Wal.format(slot.restartLsn)));
    program.report(PostgresEvent.Kind.SLOT_INVALIDATED, slot.name());
    server.senders().all().stream()
        .filter(each -> slot.equals(each.slot))
        .toList()
        .forEach(each -> server.senders().end(each, WalReceiver.LOST));
    slot.restartLsn = 0;
    slot.xmin = 0;
    slot.isLost = true;
  }
}
