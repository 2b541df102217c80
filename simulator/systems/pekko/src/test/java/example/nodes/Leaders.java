package example.nodes;

import dev.skew.system.pekko.adapter.WorkloadAdapter;
import dev.skew.system.pekko.api.ClusterInvariant;
import dev.skew.system.pekko.api.Facts;
import dev.skew.system.pekko.api.NodeState;
import dev.skew.system.pekko.api.RejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;

/** An application that mistakes the leader of the reachable members for an exclusive role. */
public final class Leaders implements WorkloadAdapter<Void> {

  static Behavior<Void> create() {
    return Behaviors.empty();
  }

  @Override
  public void start(ActorSystem<Void> system, Facts facts) {
    Cluster cluster = Cluster.get(system);
    Runnable report =
        () -> {
          boolean leads = cluster.selfMember().address().equals(cluster.state().getLeader());
          facts.set("leads", String.valueOf(leads));
        };
    system
        .scheduler()
        .scheduleAtFixedRate(
            Duration.ZERO, Duration.ofSeconds(1), report, system.executionContext());
  }

  @Override
  public CompletionStage<Optional<String>> read(ActorSystem<Void> system, String key) {
    throw new IllegalStateException("no reads");
  }

  @Override
  public CompletionStage<?> write(ActorSystem<Void> system, String key, String value) {
    return CompletableFuture.failedFuture(new RejectedException("no writes"));
  }

  /** At most one node leads. */
  public static final class OneLeader implements ClusterInvariant {
    @Override
    public Optional<String> check(List<NodeState> nodes) {
      List<String> leaders =
          nodes.stream()
              .filter(node -> "true".equals(node.facts().get("leads")))
              .map(NodeState::name)
              .toList();
      return leaders.size() > 1 ? Optional.of(leaders + " lead") : Optional.empty();
    }
  }

  /** Has a bug of its own. */
  public static final class Broken implements ClusterInvariant {
    @Override
    public Optional<String> check(List<NodeState> nodes) {
      return Optional.of(nodes.get(99).name());
    }
  }
}
