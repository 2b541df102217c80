package dev.skew.system.postgres.engine;

import dev.skew.kernel.SimTime;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Alters the table, which needs its ACCESS EXCLUSIVE lock. */
public final class MigrationJob extends Job {
  /** The WAL of the change to the catalog. */
  private static final int COMMIT_BYTES = 2_000;

  /** Adding a column changes only the catalog. */
  private static final long ADD_COLUMN_NANOS = 10 * SimTime.MILLISECOND;

  private final String statement;
  private final long lockNanos;
  private final boolean isBehindReader;
  private @Nullable Backend alter;

  private MigrationJob(
      @Nullable NodeId client, String statement, long lockNanos, boolean isBehindReader) {
    super(client);
    this.statement = statement;
    this.lockNanos = lockNanos;
    this.isBehindReader = isBehindReader;
  }

  /** A migration that rewrites the table, and holds the lock for the given time. */
  public static MigrationJob rewritingTable(@Nullable NodeId client, long lockNanos) {
    String statement = "ALTER TABLE orders ALTER COLUMN value TYPE varchar(2000)";
    return new MigrationJob(client, statement, lockNanos, /* isBehindReader= */ false);
  }

  /**
   * A quick migration that waits for an idle transaction, and blocks all later queries meanwhile.
   */
  public static MigrationJob behindReader(@Nullable NodeId client) {
    String statement = "ALTER TABLE orders ADD COLUMN note text";
    return new MigrationJob(client, statement, ADD_COLUMN_NANOS, /* isBehindReader= */ true);
  }

  @Override
  public void tick(Postgres server) {
    if (isBehindReader && sessions.isEmpty()) {
      Backend reader = connect(server, Role.BATCH);
      if (reader != null) {
        readAndIdle(server, reader, () -> reader.xmin = 0);
      }
    } else if (alter == null) {
      alter = connect(server, Role.MIGRATE);
      if (alter != null) {
        alter(server, alter);
      }
    }
  }

  private void alter(Postgres server, Backend session) {
    Backends backends = server.backends();
    backends.begin(session, statement, error -> backends.disconnect(session));
    if (server.statements().mayWrite(session)) {
      Runnable onLocked = () -> backends.after(session, lockNanos, () -> commit(server, session));
      server.locks().lockTable(session, Locks.Mode.ACCESS_EXCLUSIVE, onLocked);
    }
  }

  private static void commit(Postgres server, Backend session) {
    Runnable disconnect = () -> server.backends().disconnect(session);
    server.commits().commit(session, new WalRecord.Batch(), COMMIT_BYTES, disconnect);
  }

  @Override
  public boolean isOver() {
    return alter != null && alter.isClosed;
  }
}
