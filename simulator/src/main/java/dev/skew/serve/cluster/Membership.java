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
 * Joins those who are signed in at the journal, or begins a cluster where nobody is, and stays
 * signed in. Needs a thread that may wait for the database.
 */
final class Membership extends AbstractBehavior<Membership.Command> {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /**
   * Who has not signed in for so long, while somebody watched, is gone: or it cannot reach the
   * journal, and then it can do no harm there.
   */
  private static final Duration SILENCE = Duration.ofSeconds(10);

  sealed interface Command {}

  private enum Tick implements Command {
    SIGN_IN
  }

  private final Cluster cluster;
  private final Roster roster;
  private Map<String, OffsetDateTime> others = Map.of();
  private long sinceNanos = System.nanoTime();

  static Behavior<Command> create(Roster roster) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Tick.SIGN_IN, Duration.ZERO, INTERVAL);
          return Behaviors.setup(context -> new Membership(context, roster));
        });
  }

  private Membership(ActorContext<Command> context, Roster roster) {
    super(context);
    this.cluster = Cluster.get(context.getSystem());
    this.roster = roster;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Tick.SIGN_IN, this::onSignIn)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> onSignIn() {
    try {
      if (cluster.selfMember().status().equals(MemberStatus.removed())) {
        join();
      } else {
        roster.signIn();
      }
    } catch (SQLException e) {
      getContext().getLog().warn("failed to write the membership heartbeat: {}", e.getMessage());
    }
    return this;
  }

  private void join() throws SQLException {
    Map<String, OffsetDateTime> now = roster.others();
    if (!now.equals(others)) {
      if (!now.keySet().equals(others.keySet())) {
        cluster
            .manager()
            .tell(
                new JoinSeedNodes(now.keySet().stream().map(AddressFromURIString::parse).toList()));
      }
      others = now;
      sinceNanos = System.nanoTime();
    } else if ((others.isEmpty() || System.nanoTime() - sinceNanos > SILENCE.toNanos())
        && roster.begin(others)) {
      cluster.manager().tell(Join.create(cluster.selfMember().address()));
    }
  }

  private Behavior<Command> onStop() {
    try {
      roster.signOut();
    } catch (SQLException e) {
      getContext().getLog().warn("failed to deregister from the journal: {}", e.getMessage());
    }
    return this;
  }
}
