package dev.skew.clustertest.example;

import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Keeps the display name of each user in a sharded entity. */
public final class Profiles {

  public static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "profile");

  public interface Command {}

  public record Show(ActorRef<String> replyTo) implements Command {}

  public record Rename(String name, ActorRef<Done> replyTo) implements Command {}

  private Profiles() {}

  public static Behavior<Void> create() {
    return Behaviors.setup(
        context -> {
          ClusterSharding.get(context.getSystem()).init(Entity.of(TYPE, entity -> named("")));
          return Behaviors.empty();
        });
  }

  private static Behavior<Command> named(String name) {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Rename rename) {
            rename.replyTo().tell(Done.done());
            return named(rename.name());
          }
          ((Show) command).replyTo().tell(name);
          return Behaviors.same();
        });
  }
}
