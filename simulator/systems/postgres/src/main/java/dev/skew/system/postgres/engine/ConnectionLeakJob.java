package dev.skew.system.postgres.engine;

import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Opens connections and never closes them, until an operator restricts the logins of its role. */
public final class ConnectionLeakJob extends Job {
  private final double perSecond;

  /** The fraction of a connection that is carried over to the next tick. */
  private double due;

  public ConnectionLeakJob(@Nullable NodeId client, double perSecond) {
    super(client);
    this.perSecond = perSecond;
  }

  @Override
  public void tick(Postgres server) {
    isDone = !server.data().database.login(Role.REPORTS).equals(Database.Login.UNLIMITED);
    sessions.removeIf(each -> each.isClosed || each.startedNanos() < server.startedNanos());
    for (due += perSecond * TICK_SECONDS; due >= 1; due--) {
      Backend session = connect(server, Role.REPORTS);
      if (session != null) {
        server.backends().begin(session, "SELECT 1", error -> {});
        server.backends().commit(session);
      }
    }
  }

  @Override
  public boolean isOver() {
    return isDone;
  }

  @Override
  public boolean reconnects() {
    return true;
  }
}
