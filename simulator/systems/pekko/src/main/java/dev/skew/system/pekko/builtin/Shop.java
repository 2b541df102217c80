package dev.skew.system.pekko.builtin;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/** The guardian, which starts the carts and the invoicer. */
public final class Shop {

  private Shop() {}

  public static Behavior<Void> create() {
    return Behaviors.setup(
        context -> {
          ClusterSharding.get(context.getSystem())
              .init(Entity.of(Cart.TYPE, entity -> new Cart(entity.getEntityId())));
          ClusterSingleton.get(context.getSystem())
              .init(SingletonActor.of(Invoicer.create(), "invoicer"));
          return Behaviors.empty();
        });
  }
}
