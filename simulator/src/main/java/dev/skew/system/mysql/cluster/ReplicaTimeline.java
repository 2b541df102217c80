package dev.skew.system.mysql.cluster;

import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.replica.ReplicaThread;
import dev.skew.world.replica.SqlError;
import java.util.Locale;
import java.util.Optional;

/** Formats replication events as timeline entries. */
final class ReplicaTimeline {

  /** A timeline line and its level. */
  record Line(Level level, String text) {}

  private ReplicaTimeline() {}

  /** The line for an event; empty for high-volume events. */
  static Optional<Line> of(ReplicaEvent event) {
    String node = event.node().name();
    if (event instanceof ReplicaEvent.ThreadStopped stopped) {
      return Optional.of(stopped(node, stopped.thread(), stopped.error()));
    }
    if (event instanceof ReplicaEvent.Promoted promoted) {
      String promotion =
          promoted.isForced() ? " force-promoted to primary" : " promoted to primary";
      String gtids = promoted.executed().toString();
      return note(node + promotion + "; executed GTID set: " + (gtids.isEmpty() ? "empty" : gtids));
    }
    if (event instanceof ReplicaEvent.Followed followed) {
      return note(node + " replicates from " + followed.source());
    }
    if (event instanceof ReplicaEvent.ReadOnlySet set) {
      return note(node + (set.isOn() ? " is read-only (super_read_only)" : " is writable"));
    }
    if (event instanceof ReplicaEvent.TakeoverFailed failed) {
      return note(node + " was not promoted: " + failed.reason());
    }
    if (event instanceof ReplicaEvent.DiskFull) {
      return note(node + " has no disk space for its binary log; commits are blocked");
    }
    if (event instanceof ReplicaEvent.CopyRefused refused) {
      return note(node + " has no disk space to clone " + refused.donor() + "; retrying");
    }
    if (event instanceof ReplicaEvent.SourceLost lost) {
      return note(node + " lost the connection to source " + lost.source() + "; reconnecting");
    }
    if (event instanceof ReplicaEvent.Left || event instanceof ReplicaEvent.SourceReset) {
      return note(node + " is no longer a replica");
    }
    if (event instanceof ReplicaEvent.Rebuilt rebuilt) {
      return Optional.of(new Line(Level.HEAL, node + " rebuilt from " + rebuilt.source()));
    }
    return ofSessions(node, event);
  }

  private static Optional<Line> ofSessions(String node, ReplicaEvent event) {
    if (event instanceof ReplicaEvent.ConnectionsExhausted exhausted) {
      return note(node + " refuses connections: all " + exhausted.limit() + " are in use");
    }
    if (event instanceof ReplicaEvent.TransactionBegan began) {
      String locks = began.locksRows() ? "row locks" : "a metadata lock";
      return note(
          node + ": thread " + began.thread() + " holds " + locks + " in an idle transaction");
    }
    if (event instanceof ReplicaEvent.TransactionEnded ended) {
      return note(
          node + ": the idle transaction " + (ended.isRolledBack() ? "was rolled back" : "ended"));
    }
    if (event instanceof ReplicaEvent.AlterEnded ended) {
      int code = ended.error().code();
      return note(
          node + ": ALTER TABLE " + (code == 0 ? "completed" : "failed with error " + code));
    }
    if (event instanceof ReplicaEvent.SemiSyncSwitched switched) {
      return note(
          node
              + (switched.isOn()
                  ? " replicates semisynchronously again"
                  : " got no acknowledgment in time and replicates asynchronously"));
    }
    return Optional.empty();
  }

  private static Line stopped(String node, ReplicaThread thread, SqlError error) {
    String text = node + ": " + thread.label().toUpperCase(Locale.ROOT) + " thread stopped";
    return error.code() == 0
        ? new Line(Level.NOTE, text)
        : new Line(Level.FAULT, text + ", error " + error.code() + ": " + error.text());
  }

  private static Optional<Line> note(String text) {
    return Optional.of(new Line(Level.NOTE, text));
  }
}
