package dev.skew.clustertest.example;

import dev.skew.system.pekko.api.ClusterInvariant;
import dev.skew.system.pekko.api.NodeState;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/** An application with one singleton, and variants of it that break the rules of a simulation. */
public final class Ticker {

  /** Makes {@link #readingAProperty} differ between two runs. */
  public static final String PROPERTY = "skew.test.ticker";

  private Ticker() {}

  public static Behavior<Void> create() {
    return Behaviors.setup(
        context -> {
          ClusterSingleton.get(context.getSystem())
              .init(SingletonActor.of(Behaviors.<String>ignore(), "ticker"));
          return Behaviors.empty();
        });
  }

  public static Behavior<Void> startingAThread() {
    new Thread(() -> {}).start();
    return Behaviors.empty();
  }

  public static Behavior<Void> readingAProperty() {
    return Behaviors.setup(
        context -> {
          if (Boolean.getBoolean(PROPERTY)) {
            context.getLog().info("the property is set");
          }
          return Behaviors.empty();
        });
  }

  /** What the Scala compiler makes of a nested object with a method {@code apply}. */
  public static final class Root$ {
    public static final Root$ MODULE$ = new Root$();

    public Behavior<Void> apply() {
      return Behaviors.setup(
          context -> {
            context.getLog().error("started by an object");
            return Behaviors.empty();
          });
    }
  }

  // invariant begins
  public static class AtMostOneLeader implements ClusterInvariant {
    @Override
    public Optional<String> check(List<NodeState> nodes) {
      List<String> leaders =
          nodes.stream()
              .filter(node -> node.membership().leader().equals(Optional.of(node.name())))
              .map(NodeState::name)
              .toList();
      return leaders.size() > 1 ? Optional.of(leaders + " all lead") : Optional.empty();
    }
  }
  // invariant ends
}
