package dev.skew.world.replica;

import dev.skew.world.kv.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code SHOW PROCESSLIST}.
 *
 * @param host the client's host; empty for the server's own threads
 * @param nanos the time since the statement began or the connection became idle
 * @param statement the operation that a client's thread is running
 * @param sql the text of an administrator's statement; empty for other threads
 */
public record ServerThread(
    long id,
    String user,
    String host,
    State state,
    long nanos,
    @Nullable Operation statement,
    String sql) {

  /** A thread that runs no administrator's statement. */
  public ServerThread(
      long id, String user, String host, State state, long nanos, @Nullable Operation statement) {
    this(id, user, host, state, nanos, statement, "");
  }

  /** The user of the replication threads. */
  public static final String SYSTEM_USER = "system user";

  static final long RECEIVER_ID = 6;
  static final long APPLIER_ID = 7;

  /** The ids up to here are those of the applier's workers and of the shell's session. */
  static final long LAST_RESERVED_ID = 12;

  /** The columns {@code Command} and {@code State}. */
  public enum State {
    SLEEPING("Sleep", ""),
    EXECUTING("Query", "executing"),
    /** InnoDB has no state of its own for a row lock wait. */
    UPDATING("Query", "updating"),
    COMMITTING("Query", "waiting for handler commit"),
    DUMPING("Binlog Dump GTID", "Source has sent all binlog to replica; waiting for more updates"),
    CONNECTING("Connect", "Connecting to source"),
    RECEIVING("Connect", "Waiting for source to send event"),
    APPLYING("Query", "Applying batch of row changes (update)"),
    DELAYING("Query", "Waiting until SOURCE_DELAY seconds after source executed event"),
    DRAINED("Query", "Replica has read all relay log; waiting for more updates"),
    RECONNECTING("Connect", "Reconnecting after a failed source event read"),
    METADATA_LOCK("Query", "Waiting for table metadata lock"),
    AWAITING_ACK("Query", "Waiting for semi-sync ACK from replica");

    private final String command;
    private final String text;

    State(String command, String text) {
      this.command = command;
      this.text = text;
    }

    public String command() {
      return command;
    }

    public String text() {
      return text;
    }
  }
}
