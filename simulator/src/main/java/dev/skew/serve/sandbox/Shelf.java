package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxProtocol.Command;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;

/** Holds the sandboxes of a server that is alone; takes what a region of a cluster would take. */
public final class Shelf extends AbstractBehavior<ShardingEnvelope<Command>> {

  private final Worlds worlds;
  private final Map<String, ActorRef<Command>> sandboxes = new HashMap<>();

  public static Behavior<ShardingEnvelope<Command>> create(Worlds worlds) {
    return Behaviors.setup(context -> new Shelf(context, worlds));
  }

  private Shelf(ActorContext<ShardingEnvelope<Command>> context, Worlds worlds) {
    super(context);
    this.worlds = worlds;
  }

  @Override
  public Receive<ShardingEnvelope<Command>> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(this::onEnvelope)
        .onSignal(Terminated.class, this::onTerminated)
        .build();
  }

  private Behavior<ShardingEnvelope<Command>> onEnvelope(ShardingEnvelope<Command> envelope) {
    sandboxes.computeIfAbsent(envelope.entityId(), this::open).tell(envelope.message());
    return this;
  }

  private ActorRef<Command> open(String id) {
    ActorRef<Command> sandbox = getContext().spawn(SandboxEntity.create(id, worlds), id);
    getContext().watch(sandbox);
    return sandbox;
  }

  private Behavior<ShardingEnvelope<Command>> onTerminated(Terminated ended) {
    sandboxes.remove(ended.getRef().path().name());
    return this;
  }
}
