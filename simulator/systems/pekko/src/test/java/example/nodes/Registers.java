package example.nodes;

import dev.skew.system.pekko.adapter.WorkloadAdapter;
import java.io.Serializable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** Sharded registers, with one guardian for each way to keep their values. */
public final class Registers implements WorkloadAdapter<Void> {

  /** Writes a value unless it is empty, and answers with the register's value. */
  record Access(String value, ActorRef<String> replyTo) implements Serializable {}

  private static final EntityTypeKey<Access> TYPE = EntityTypeKey.create(Access.class, "register");

  static Behavior<Void> inMemory() {
    return guardian(id -> holding(""));
  }

  static Behavior<Void> eventSourced() {
    return guardian(WithEvents::new);
  }

  static Behavior<Void> durableState() {
    return guardian(WithState::new);
  }

  private static Behavior<Void> guardian(Function<PersistenceId, Behavior<Access>> register) {
    return Behaviors.setup(
        context -> {
          ClusterSharding.get(context.getSystem())
              .init(
                  Entity.of(
                      TYPE, entity -> register.apply(PersistenceId.of("r", entity.getEntityId()))));
          return Behaviors.empty();
        });
  }

  private static Behavior<Access> holding(String value) {
    return Behaviors.receiveMessage(
        access -> {
          String next = access.value().isEmpty() ? value : access.value();
          access.replyTo().tell(next);
          return holding(next);
        });
  }

  private static final class WithEvents extends EventSourcedBehavior<Access, String, String> {

    WithEvents(PersistenceId id) {
      super(id);
    }

    @Override
    public String journalPluginId() {
      return "jdbc-journal";
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Access, String, String> commandHandler() {
      return (value, access) ->
          access.value().isEmpty()
              ? Effect().reply(access.replyTo(), value)
              : Effect().persist(access.value()).thenReply(access.replyTo(), now -> now);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (before, value) -> value;
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(1, 1).withDeleteEventsOnSnapshot();
    }
  }

  private static final class WithState extends DurableStateBehavior<Access, String> {

    WithState(PersistenceId id) {
      super(id);
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Access, String>
        commandHandler() {
      return (value, access) ->
          access.value().isEmpty()
              ? Effect().reply(access.replyTo(), value)
              : Effect().persist(access.value()).thenReply(access.replyTo(), now -> now);
    }
  }

  @Override
  public CompletionStage<Optional<String>> read(ActorSystem<Void> system, String key) {
    return write(system, key, "").thenApply(value -> Optional.of(value).filter(v -> !v.isEmpty()));
  }

  @Override
  public CompletionStage<String> write(ActorSystem<Void> system, String key, String value) {
    return ClusterSharding.get(system)
        .entityRefFor(TYPE, key)
        .ask(replyTo -> new Access(value, replyTo), Duration.ofSeconds(2));
  }
}
