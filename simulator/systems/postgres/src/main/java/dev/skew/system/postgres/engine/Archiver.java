package dev.skew.system.postgres.engine;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.postgres.engine.Statistics.Stat;
import java.util.List;

/** Copies a primary's completed WAL segments to the archive, in order. */
public final class Archiver {

  private static final int SEGMENTS_PER_SECOND = 8;
  private static final int ATTEMPTS = 3;
  private static final long NAP_NANOS = 60 * SimTime.SECOND;

  private final Postgres server;
  private final Program program;
  private final DataDirectory data;
  private int failures;
  private long failedNanos;
  private long failedAtSegment;
  private long switchedNanos;
  private long switchedSegment;

  Archiver(Postgres server) {
    this.server = server;
    this.program = server.program();
    this.data = server.data();
  }

  public boolean isOn() {
    return !server.isInRecovery() && server.parameters().isOn(Parameter.ARCHIVE_MODE);
  }

  /** The number of {@code .ready} files. */
  public long backlog() {
    return isOn() ? Wal.segmentOf(data.wal.flushLsn()) - data.unarchivedSegment : 0;
  }

  /** Whether its command reports success without copying anything. */
  public boolean discards() {
    return isOn()
        && List.of("true", "/bin/true", "/usr/bin/true", ":", "exit 0").contains(command());
  }

  /** {@code pg_switch_wal}: pads the current segment, unless it is empty. */
  public void switchSegment() {
    long used = data.wal.endLsn() % Wal.SEGMENT_BYTES;
    if (used > 0) {
      server.commits().write(new WalRecord.Padding(), Wal.SEGMENT_BYTES - used, 0, null, () -> {});
    }
  }

  /** A reload wakes it. */
  void onReload() {
    failures = 0;
  }

  void onSecond() {
    if (!isOn()) {
      return;
    }
    long segment = Wal.segmentOf(data.wal.flushLsn());
    long timeoutNanos = server.parameters().amount(Parameter.ARCHIVE_TIMEOUT);
    if (segment != switchedSegment) {
      switchedSegment = segment;
      switchedNanos = program.nowNanos();
    } else if (timeoutNanos > 0 && program.nowNanos() - switchedNanos >= timeoutNanos) {
      switchSegment();
    }
    if (failures >= ATTEMPTS
        && (segment > failedAtSegment || program.nowNanos() - failedNanos >= NAP_NANOS)) {
      failures = 0;
    }
    if (backlog() > 0 && failures < ATTEMPTS && !command().isEmpty()) {
      archive(segment);
    }
  }

  private void archive(long currentSegment) {
    Statistics statistics = server.statistics();
    if (discards() || (!server.environment().isArchiveDown() && !command().endsWith("false"))) {
      long count = discards() ? backlog() : Math.min(backlog(), SEGMENTS_PER_SECOND);
      data.unarchivedSegment += count;
      statistics.add(Stat.ARCHIVED_COUNT, count);
      statistics.set(Stat.LAST_ARCHIVED, program.wallNanos());
      failures = 0;
      return;
    }
    statistics.add(Stat.ARCHIVE_FAILED_COUNT, 1);
    statistics.set(Stat.LAST_ARCHIVE_FAILED, program.wallNanos());
    statistics.set(Stat.ARCHIVE_FAILED_SEGMENT, data.unarchivedSegment);
    failedNanos = program.nowNanos();
    failedAtSegment = currentSegment;
    String file = data.wal.fileName(data.unarchivedSegment);
    program.log(Level.INFO, "LOG:  archive command failed with exit code 1");
    program.log(
        Level.INFO,
        "DETAIL:  The failed archive command was: "
            + command().replace("%p", "pg_wal/" + file).replace("%f", file));
    if (++failures == ATTEMPTS) {
      program.log(
          Level.WARN,
          "WARNING:  archiving write-ahead log file \"%s\" failed too many times, will try again later"
              .formatted(file));
    }
  }

  private String command() {
    return server.parameters().text(Parameter.ARCHIVE_COMMAND).strip();
  }
}
