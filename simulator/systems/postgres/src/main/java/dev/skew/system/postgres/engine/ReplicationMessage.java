package dev.skew.system.postgres.engine;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages between a standby and its upstream server, on a connection that the standby opens.
 */
public sealed interface ReplicationMessage extends WireMessage {

  /** Identifies the standby's attempt, so that both sides can ignore earlier ones. */
  long session();

  @Override
  default String kind() {
    return "postgres-replication";
  }

  @Override
  default int sizeBytes() {
    return 100;
  }

  @Override
  default void describe(TraceFields fields) {
    fields.put("type", getClass().getSimpleName()).put("session", session());
  }

  /** {@code START_REPLICATION}. */
  record Start(long session, Timeline timeline, long lsn, String slot)
      implements ReplicationMessage {}

  /** A range of the WAL with the records that end in it; a keepalive if it is empty. */
  record Data(long session, Timeline timeline, long fromLsn, long toLsn, List<WalRecord> records)
      implements ReplicationMessage {
    @Override
    public int sizeBytes() {
      return (int) (100 + toLsn - fromLsn);
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("session", session).put("timeline", timeline.id()).put("lsn", toLsn);
    }
  }

  /**
   * A standby's status.
   *
   * @param xmin its oldest snapshot with {@code hot_standby_feedback}; otherwise 0
   */
  record Feedback(long session, long flushLsn, long replayLsn, long xmin)
      implements ReplicationMessage {}

  /** The upstream server ends or refuses the session, with the standby's log message. */
  record Ended(long session, String error) implements ReplicationMessage {}

  /** The standby closes the connection. */
  record Closed(long session) implements ReplicationMessage {}

  /** A request of {@code pg_basebackup} or {@code pg_rewind}. */
  record Fetch(long session) implements ReplicationMessage {}

  /** The answer to {@link Fetch}; null if the server does not run. */
  record Files(long session, @Nullable DataDirectory copy) implements ReplicationMessage {}
}
