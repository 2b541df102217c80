package dev.skew.system.postgres.engine;

import dev.skew.system.postgres.engine.Statistics.Stat;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Updates rows in many small transactions. */
public final class BulkLoadJob extends Job {
  /** The least WAL that a transaction writes. */
  private static final int MIN_TRANSACTION_BYTES = 100;

  private final long bytesPerSecond;
  private final double transactionsPerSecond;

  /** The fraction of a transaction that is carried over to the next tick. */
  private double due;

  public BulkLoadJob(@Nullable NodeId client, long bytesPerSecond, double transactionsPerSecond) {
    super(client);
    this.bytesPerSecond = bytesPerSecond;
    this.transactionsPerSecond = transactionsPerSecond;
  }

  @Override
  public void tick(Postgres server) {
    Backend session = sessions.isEmpty() ? connect(server, Role.BATCH) : sessions.get(0);
    if (session == null || session.isClosed || session.state != Backend.State.IDLE) {
      return;
    }
    server.backends().begin(session, "UPDATE orders SET value = $2 WHERE id = $1", error -> {});
    if (server.statements().mayWrite(session)) {
      server.locks().lockTable(session, Locks.Mode.ROW_EXCLUSIVE, () -> write(server, session));
    }
  }

  /** One record stands for the transactions of a tick. */
  private void write(Postgres server, Backend session) {
    due += transactionsPerSecond * TICK_SECONDS;
    long count = Math.max(1, (long) due);
    due = Math.max(0, due - (double) count);
    StatementTotals.Blocks blocks = server.statements().countLookups(count);
    server.statistics().add(Stat.XACT_COMMIT, count - 1);
    server.statistics().add(Stat.TUP_UPDATED, count);
    server.statistics().add(Stat.DEAD_TUPLES, count);
    session.waitsFor = Backend.Wait.WAL_SYNC;
    long bytes = Math.max((long) (bytesPerSecond * TICK_SECONDS), count * MIN_TRANSACTION_BYTES);
    server.statistics().totalsOf(session).add(count, 0, count, bytes, blocks);
    server.commits().write(new WalRecord.Batch(), bytes, count, session, () -> {});
  }
}
