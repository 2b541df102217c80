package dev.skew.system.postgres.engine;

import dev.skew.kernel.SimTime;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client other than the application, which a fault starts. It ends with its sessions. */
public abstract class Job {

  /** The interval of {@link #tick}. */
  public static final long TICK_NANOS = 200 * SimTime.MILLISECOND;

  static final double TICK_SECONDS = (double) TICK_NANOS / SimTime.SECOND;

  private final @Nullable NodeId client;
  final List<Backend> sessions = new ArrayList<>();
  boolean isDone;

  /**
   * @param client the host from which it connects; null for a local connection
   */
  Job(@Nullable NodeId client) {
    this.client = client;
  }

  /** Does its next piece of work. It is called while the server accepts connections. */
  public abstract void tick(Postgres server);

  /** Whether its fault has no effect any more. */
  public boolean isOver() {
    return isDone || sessions.stream().anyMatch(Backend::isClosed);
  }

  /** Whether it connects again after its server has restarted. */
  public boolean reconnects() {
    return false;
  }

  /** Closes its sessions. */
  public void stop(Postgres server) {
    sessions.stream()
        .filter(each -> server.backends().find(each.pid()).filter(each::equals).isPresent())
        .toList()
        .forEach(server.backends()::disconnect);
  }

  /** Opens another session; null if the server refuses it. */
  final @Nullable Backend connect(Postgres server, Role role) {
    Backend session = server.backends().connect(role, role.label(), client);
    if (session != null) {
      sessions.add(session);
    }
    return session;
  }

  /** Reads the table in a transaction that stays open, and then runs {@code next}. */
  static void readAndIdle(Postgres server, Backend session, Runnable next) {
    server.backends().begin(session, "SELECT count(*) FROM orders", error -> {});
    server
        .locks()
        .lockTable(
            session,
            Locks.Mode.ACCESS_SHARE,
            () -> {
              server.backends().keepOpen(session);
              next.run();
            });
  }
}
