package dev.skew.serve.cluster;

import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.sandbox.Directory;
import dev.skew.serve.sandbox.SandboxEntity;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRunFactory;
import dev.skew.serve.sandbox.Sandboxes;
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

/** Distributes sandboxes over the servers of a cluster. */
public final class ShardedSandboxes {

  private ShardedSandboxes() {}

  /**
   * Joins the cluster and starts hosting sandboxes.
   *
   * @param url the base URL at which other servers reach this one
   */
  public static Sandboxes join(
      ActorContext<?> context, JournalSettings journal, String url, SandboxRunFactory worlds) {
    ActorSystem<?> system = context.getSystem();
    String self = Cluster.get(system).selfMember().address().toString();
    context.spawn(
        Membership.create(new MemberRegistry(journal, self)),
        "membership",
        DispatcherSelector.blocking());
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
    resumeOnMembershipChange(context, sandboxes);
    return sandboxes;
  }

  /**
   * Restarts the sandboxes of a failed server or a restarted cluster, which would otherwise stay
   * stopped.
   */
  private static void resumeOnMembershipChange(ActorContext<?> context, Sandboxes sandboxes) {
    ActorRef<ClusterDomainEvent> subscriber =
        context.spawn(
            Behaviors.receiveMessage(
                event -> {
                  sandboxes.resume();
                  return Behaviors.same();
                }),
            "waker");
    Cluster cluster = Cluster.get(context.getSystem());
    cluster.subscriptions().tell(Subscribe.create(subscriber.narrow(), SelfUp.class));
    cluster.subscriptions().tell(Subscribe.create(subscriber.narrow(), MemberRemoved.class));
  }
}
