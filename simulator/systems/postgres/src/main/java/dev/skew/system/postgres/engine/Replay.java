package dev.skew.system.postgres.engine;

import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.postgres.engine.Statistics.Stat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The startup process of a standby, which applies the flushed WAL in order. */
public final class Replay {

  /** Replay is single-threaded, at about 50 MB/s. */
  private static final long NANOS_PER_BYTE = 20;

  /** Smaller records take no noticeable time. */
  private static final long LARGE_BYTES = 64 << 10;

  private final Postgres server;
  private final Program program;
  private final DataDirectory data;
  private final Backend startup;
  private boolean isPaused;
  private boolean isBusy;
  private @Nullable WalRecord conflicting;
  private long conflictNanos;
  private long lastCommitNanos;
  private @Nullable Runnable onEnd;

  Replay(Postgres server) {
    this.server = server;
    this.program = server.program();
    this.data = server.data();
    this.startup = new Backend(server.newPid(), Role.POSTGRES, "", null, program.wallNanos());
    if (data.isStandby()) {
      // Recovery begins at the last restartpoint, so it replays the commits after it again.
      data.wal.between(data.redoLsn, data.replayed.lsn()).forEach(this::recordCommitTime);
    }
  }

  /** The process, which holds the locks that it replays. It is not a session. */
  public Backend startup() {
    return startup;
  }

  public boolean isPaused() {
    return isPaused;
  }

  /** {@code pg_last_xact_replay_timestamp}; 0 if it has replayed no commit since it started. */
  public long lastCommitNanos() {
    return lastCommitNanos;
  }

  public void setPaused(boolean paused) {
    if (paused && !isPaused) {
      program.log(Level.INFO, startup.pid(), "LOG:  recovery has paused");
    }
    isPaused = paused;
    proceed();
  }

  /** Applies all that has been received, ignoring a pause or delay, and then ends. */
  void finish(Runnable done) {
    onEnd = done;
    setPaused(false);
  }

  /** Stops for good, because the server shuts down. */
  void abandon() {
    onEnd = null;
    isPaused = true;
  }

  /** Applies what it can, and reports any progress to the upstream server. */
  void proceed() {
    long before = data.replayed.lsn();
    advance();
    if (data.replayed.lsn() > before) {
      server.receiver().report();
    }
  }

  void advance() {
    while (!isPaused && !isBusy && server.isInRecovery()) {
      WalRecord next = data.wal.next(data.replayed.lsn());
      if (next == null || next.lsn() > data.wal.flushLsn()) {
        endIfDue();
        return;
      }
      if (isDelayed(next) || !resolveConflicts(next)) {
        return;
      }
      long bytes = next.lsn() - data.replayed.lsn();
      if (bytes > LARGE_BYTES && !(next.change() instanceof WalRecord.Padding)) {
        isBusy = true;
        program.after(bytes * NANOS_PER_BYTE, () -> applyLarge(next));
      } else {
        apply(next);
      }
    }
  }

  private void applyLarge(WalRecord record) {
    isBusy = false;
    apply(record);
    advance();
    server.receiver().report();
  }

  private void endIfDue() {
    Runnable done = onEnd;
    if (done != null && data.wal.flushLsn() == data.wal.endLsn()) {
      onEnd = null;
      server.locks().release(startup);
      done.run();
    }
  }

  /** The delay compares the primary's timestamp with this host's clock. */
  private boolean isDelayed(WalRecord record) {
    long delayNanos = server.parameters().amount(Parameter.RECOVERY_MIN_APPLY_DELAY);
    return delayNanos > 0
        && onEnd == null
        && record.isCommit()
        && program.wallNanos() < record.wallNanos() + delayNanos;
  }

  /** Waits for the queries that a record would break, and cancels them after the maximum delay. */
  private boolean resolveConflicts(WalRecord record) {
    boolean isLock = record.change().equals(new WalRecord.TableLock(/* isHeld= */ true));
    if (isLock && !record.equals(conflicting) && !holdsTable()) {
      server.locks().lockTable(startup, Locks.Mode.ACCESS_EXCLUSIVE, () -> {});
    }
    List<Backend> victims = isLock ? server.locks().blockers(startup) : snapshotsBrokenBy(record);
    if (!victims.isEmpty() && !record.equals(conflicting)) {
      conflicting = record;
      conflictNanos = program.nowNanos();
    }
    long maxNanos = server.parameters().amount(Parameter.MAX_STANDBY_STREAMING_DELAY);
    if (!victims.isEmpty() && (maxNanos < 0 || program.nowNanos() - conflictNanos < maxNanos)) {
      return false;
    }
    for (Backend each : victims) {
      server.statistics().add(isLock ? Stat.CONFL_LOCK : Stat.CONFL_SNAPSHOT, 1);
      program.report(PostgresEvent.Kind.RECOVERY_CONFLICT, each.role().label());
      if (each.state == Backend.State.ACTIVE) {
        server.backends().fail(each, Errors.CONFLICT);
      } else {
        server.backends().close(each, Errors.CONFLICT_FATAL);
      }
    }
    return true;
  }

  private boolean holdsTable() {
    return server.locks().onTable().stream().anyMatch(each -> each.backend().equals(startup));
  }

  private List<Backend> snapshotsBrokenBy(WalRecord record) {
    if (!(record.change() instanceof WalRecord.Cleanup cleanup)) {
      return List.of();
    }
    return server.backends().all().stream()
        .filter(each -> each.xmin != 0 && each.xmin < cleanup.horizonXid())
        .toList();
  }

  private void apply(WalRecord record) {
    data.database.apply(record.change());
    data.replayed = record;
    recordCommitTime(record);
    if (record.change() instanceof WalRecord.TableLock lock && !lock.isHeld()) {
      server.locks().release(startup);
    }
  }

  private void recordCommitTime(WalRecord record) {
    lastCommitNanos = record.isCommit() ? record.wallNanos() : lastCommitNanos;
  }
}
