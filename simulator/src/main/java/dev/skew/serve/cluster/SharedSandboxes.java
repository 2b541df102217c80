package dev.skew.serve.cluster;

import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.sandbox.Directory;
import dev.skew.serve.sandbox.SandboxEntity;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.Worlds;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SelfUp;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.cluster.typed.Subscribe;

/** The sandboxes of a cluster, each on one of its servers. */
public final class SharedSandboxes {

  private SharedSandboxes() {}

  /**
   * Takes part in running them, once the servers that share the journal have let this one in.
   *
   * @param url by which other servers reach this one
   */
  public static Sandboxes join(
      ActorContext<?> context, JournalSettings journal, String url, Worlds worlds) {
    ActorSystem<?> system = context.getSystem();
    String self = Cluster.get(system).selfMember().address().toString();
    context.spawn(
        Membership.create(new Roster(journal, self)), "membership", DispatcherSelector.blocking());
    Sandboxes sandboxes =
        new Sandboxes(
            ClusterSharding.get(system)
                .init(
                    Entity.of(
                            SandboxEntity.KEY,
                            entity -> SandboxEntity.create(entity.getEntityId(), worlds, url))
                        .withStopMessage(SandboxProtocol.Move.MOVE)),
            ClusterSingleton.get(system).init(SingletonActor.of(Directory.create(), "directory")),
            system.scheduler());
    wakeWhenServersChange(context, sandboxes);
    return sandboxes;
  }

  /** Nobody else starts the sandboxes of a server that died, or of a cluster that was down. */
  private static void wakeWhenServersChange(ActorContext<?> context, Sandboxes sandboxes) {
    ActorRef<ClusterDomainEvent> waker =
        context.spawn(
            Behaviors.receiveMessage(
                event -> {
                  sandboxes.wake();
                  return Behaviors.same();
                }),
            "waker");
    Cluster cluster = Cluster.get(context.getSystem());
    cluster.subscriptions().tell(Subscribe.create(waker.narrow(), SelfUp.class));
    cluster.subscriptions().tell(Subscribe.create(waker.narrow(), MemberRemoved.class));
  }
}
