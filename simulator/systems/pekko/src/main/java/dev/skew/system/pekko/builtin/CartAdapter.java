package dev.skew.system.pekko.builtin;

import dev.skew.system.pekko.adapter.WorkloadAdapter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;

/** Treats each key of a workload as one cart. */
public final class CartAdapter implements WorkloadAdapter<Void> {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  @Override
  public CompletionStage<Optional<String>> read(ActorSystem<Void> system, String key) {
    return cart(system, key)
        .<String>ask(Cart.Show::new, TIMEOUT)
        .thenApply(contents -> Optional.of(contents).filter(text -> !text.isEmpty()));
  }

  @Override
  public CompletionStage<Done> write(ActorSystem<Void> system, String key, String value) {
    return cart(system, key).ask(replyTo -> new Cart.Replace(value, replyTo), TIMEOUT);
  }

  private static EntityRef<Cart.Command> cart(ActorSystem<Void> system, String key) {
    return ClusterSharding.get(system).entityRefFor(Cart.TYPE, key);
  }
}
