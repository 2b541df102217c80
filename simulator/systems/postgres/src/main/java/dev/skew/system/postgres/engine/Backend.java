package dev.skew.system.postgres.engine;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.topology.NodeId;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client's session: a row of {@code pg_stat_activity}. Its times are on the server's clock. */
public final class Backend {

  /** The column {@code state}. */
  public enum State implements Keyword {
    ACTIVE,
    IDLE,
    IDLE_IN_TRANSACTION;

    @Override
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** What a backend waits for: {@code wait_event_type} and {@code wait_event}. */
  public enum Wait {
    NONE("", ""),
    CLIENT("Client", "ClientRead"),
    TABLE_LOCK("Lock", "relation"),
    ROW_LOCK("Lock", "transactionid"),
    DATA_FILE("IO", "DataFileRead"),
    WAL_SYNC("IO", "WALSync"),
    STANDBY("IPC", "SyncRep");

    private final String type;
    private final String event;

    Wait(String type, String event) {
      this.type = type;
      this.event = event;
    }

    public String type() {
      return type;
    }

    public String event() {
      return event;
    }
  }

  private final int pid;
  private final Role role;
  private final String application;
  private final @Nullable NodeId client;
  private final long startedNanos;

  State state = State.IDLE;
  Wait waitsFor = Wait.CLIENT;
  String query = "";
  long transactionNanos;
  long queryNanos;
  long stateNanos;
  long xid;
  long xmin;
  boolean isClosed;

  /** Counts the ends of its statements, so that a callback can tell that it is out of date. */
  int ended;

  /** Receives the error that ends its statement. */
  @Nullable Consumer<String> onError;

  Backend(int pid, Role role, String application, @Nullable NodeId client, long wallNanos) {
    this.pid = pid;
    this.role = role;
    this.application = application;
    this.client = client;
    this.startedNanos = wallNanos;
    this.stateNanos = wallNanos;
  }

  public int pid() {
    return pid;
  }

  public Role role() {
    return role;
  }

  public String application() {
    return application;
  }

  /** Empty for a program on the server's own host. */
  public Optional<NodeId> client() {
    return Optional.ofNullable(client);
  }

  public State state() {
    return state;
  }

  public Wait waitsFor() {
    return waitsFor;
  }

  /** The current statement, or else the last one. */
  public String query() {
    return query;
  }

  public long startedNanos() {
    return startedNanos;
  }

  /** The start of its transaction; 0 outside of one. */
  public long transactionNanos() {
    return transactionNanos;
  }

  /** The start of {@link #query}; 0 before the first. */
  public long queryNanos() {
    return queryNanos;
  }

  public long stateNanos() {
    return stateNanos;
  }

  /** Its transaction ID; 0 unless it has written. */
  public long xid() {
    return xid;
  }

  /** The oldest transaction that its snapshot needs; 0 without one. */
  public long xmin() {
    return xmin;
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Whether its commit is in the WAL, so that nothing can roll it back. */
  boolean isCommitting() {
    return waitsFor == Wait.WAL_SYNC || waitsFor == Wait.STANDBY;
  }
}
