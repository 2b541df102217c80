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

/** Hosts the sandboxes of a standalone server, and accepts the same messages as a shard region. */
public final class LocalSandboxRegion extends AbstractBehavior<ShardingEnvelope<Command>> {

  private final SandboxRunFactory runFactory;
  private final Map<String, ActorRef<Command>> sandboxes = new HashMap<>();

  public static Behavior<ShardingEnvelope<Command>> create(SandboxRunFactory runFactory) {
    return Behaviors.setup(context -> new LocalSandboxRegion(context, runFactory));
  }

  private LocalSandboxRegion(
      ActorContext<ShardingEnvelope<Command>> context, SandboxRunFactory runFactory) {
    super(context);
    this.runFactory = runFactory;
  }

  @Override
  public Receive<ShardingEnvelope<Command>> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(this::onEnvelope)
        .onSignal(Terminated.class, this::onTerminated)
        .build();
  }

  private Behavior<ShardingEnvelope<Command>> onEnvelope(ShardingEnvelope<Command> envelope) {
    sandboxes.computeIfAbsent(envelope.entityId(), this::spawn).tell(envelope.message());
    return this;
  }

  private ActorRef<Command> spawn(String id) {
    ActorRef<Command> sandbox = getContext().spawn(SandboxEntity.create(id, runFactory), id);
    getContext().watch(sandbox);
    return sandbox;
  }

  private Behavior<ShardingEnvelope<Command>> onTerminated(Terminated terminated) {
    sandboxes.remove(terminated.getRef().path().name());
    return this;
  }
}
