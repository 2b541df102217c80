package dev.skew.system.postgres.engine;

import dev.skew.system.postgres.engine.Statistics.Stat;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Two sessions update two rows in opposite order, and one of them is rolled back each time. */
public final class DeadlockJob extends Job {
  private final double perSecond;

  /** The deadlocks that are owed. It starts at 1, so that the first one happens at once. */
  private double due = 1;

  public DeadlockJob(@Nullable NodeId client, double perSecond) {
    super(client);
    this.perSecond = perSecond;
  }

  @Override
  public void tick(Postgres server) {
    if (sessions.size() < 2) {
      connect(server, Role.BATCH);
      return;
    }
    Backend victim = sessions.get(0);
    Backend survivor = sessions.get(1);
    for (due += perSecond * TICK_SECONDS; due >= 1 && !isOver(); due--) {
      for (Backend each : sessions) {
        server.backends().begin(each, "UPDATE orders SET value = $2 WHERE id = $1", error -> {});
      }
      if (server.statements().mayWrite(victim)) {
        server.statistics().add(Stat.DEADLOCKS, 1);
        server.backends().fail(victim, "ERROR:  deadlock detected");
      }
      server.backends().commit(survivor);
    }
  }
}
