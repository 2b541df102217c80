package dev.skew.system.postgres.engine;

import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Leaves a transaction open that has read the table, or has updated a fraction of its rows. */
public final class IdleTransactionJob extends Job {
  private final double rowShare;

  /**
   * @param rowShare the fraction of the rows that it locks; 0 if it only reads
   */
  public IdleTransactionJob(@Nullable NodeId client, double rowShare) {
    super(client);
    this.rowShare = rowShare;
  }

  @Override
  public void tick(Postgres server) {
    Backend session = sessions.isEmpty() ? connect(server, Role.BATCH) : null;
    if (session == null) {
      return;
    }
    if (rowShare == 0) {
      readAndIdle(server, session, () -> {});
      return;
    }
    String update = "UPDATE orders SET value = value WHERE id < $1";
    server.backends().begin(session, update, error -> isDone = true);
    if (server.statements().mayWrite(session)) {
      server.locks().lockTable(session, Locks.Mode.ROW_EXCLUSIVE, () -> lockRows(server, session));
    }
  }

  private void lockRows(Postgres server, Backend session) {
    session.xid = server.nextXid();
    server.locks().lockRange(session, rowShare);
    server.backends().keepOpen(session);
  }
}
