package dev.skew.serve.cluster;

import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.JoinSeedNodes;

/**
 * Joins the servers registered in the journal, or forms a new cluster if none is alive, and then
 * writes heartbeats. Requires a dispatcher that may block on the database.
 *
 * <p>Unlike seed nodes, this cannot form a second cluster when the first node is slow to reach the
 * others.
 */
final class Membership extends AbstractBehavior<Membership.Command> {

  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

  /**
   * A server with no heartbeat for this long is dead or cannot reach the journal, and so cannot
   * corrupt it.
   */
  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(10);

  sealed interface Command {}

  private enum Tick implements Command {
    HEARTBEAT
  }

  private final Cluster cluster;
  private final MemberRegistry registry;
  private Map<String, OffsetDateTime> others = Map.of();
  private long unchangedSinceNanos = System.nanoTime();

  static Behavior<Command> create(MemberRegistry registry) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Tick.HEARTBEAT, Duration.ZERO, HEARTBEAT_INTERVAL);
          return Behaviors.setup(context -> new Membership(context, registry));
        });
  }

  private Membership(ActorContext<Command> context, MemberRegistry registry) {
    super(context);
    this.cluster = Cluster.get(context.getSystem());
    this.registry = registry;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Tick.HEARTBEAT, this::onHeartbeat)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> onHeartbeat() {
    try {
      if (cluster.selfMember().status().equals(MemberStatus.removed())) {
        join();
      } else {
        registry.heartbeat();
      }
    } catch (SQLException e) {
      getContext().getLog().warn("failed to write the membership heartbeat: {}", e.getMessage());
    }
    return this;
  }

  private void join() throws SQLException {
    Map<String, OffsetDateTime> current = registry.others();
    if (!current.equals(others)) {
      if (!current.keySet().equals(others.keySet())) {
        cluster
            .manager()
            .tell(
                new JoinSeedNodes(
                    current.keySet().stream().map(AddressFromURIString::parse).toList()));
      }
      others = current;
      unchangedSinceNanos = System.nanoTime();
    } else if ((others.isEmpty()
            || System.nanoTime() - unchangedSinceNanos > HEARTBEAT_TIMEOUT.toNanos())
        && registry.claim(others)) {
      cluster.manager().tell(Join.create(cluster.selfMember().address()));
    }
  }

  private Behavior<Command> onStop() {
    try {
      registry.deregister();
    } catch (SQLException e) {
      getContext().getLog().warn("failed to deregister from the journal: {}", e.getMessage());
    }
    return this;
  }
}
