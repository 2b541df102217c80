package dev.skew.system.postgres.engine;

import dev.skew.system.postgres.engine.Statistics.Stat;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Runs a report that does not end. It retries only after a conflict with recovery. */
public final class SlowQueryJob extends Job {
  private static final String QUERY =
      "SELECT count(*) FROM orders a JOIN orders b ON a.value < b.value";

  /** A scan reads about 100 MB/s. */
  private static final long BLOCKS_PER_TICK = 2_500;

  private final int count;

  public SlowQueryJob(@Nullable NodeId client, int count) {
    super(client);
    this.count = count;
  }

  @Override
  public void tick(Postgres server) {
    boolean isAdmitted = true;
    while (sessions.size() < count && isAdmitted) {
      isAdmitted = connect(server, Role.REPORTS) != null;
    }
    for (Backend each : sessions) {
      if (!each.isClosed && each.state == Backend.State.IDLE) {
        run(server, each);
      } else if (!each.isClosed && each.waitsFor == Backend.Wait.NONE) {
        server.statements().countScan(BLOCKS_PER_TICK);
      }
    }
  }

  private static void run(Postgres server, Backend session) {
    server.statistics().add(Stat.SEQ_SCAN, 1);
    server.backends().begin(session, QUERY, error -> onError(server, session, error));
    Runnable scan = () -> server.scans().setScanning(session, /* isScanning= */ true);
    server.locks().lockTable(session, Locks.Mode.ACCESS_SHARE, scan);
  }

  private static void onError(Postgres server, Backend session, String error) {
    if (!error.equals(Errors.CONFLICT)) {
      server.backends().disconnect(session);
    }
  }

  @Override
  public boolean isOver() {
    return !sessions.isEmpty() && sessions.stream().allMatch(Backend::isClosed);
  }
}
