package dev.skew.serve.worker;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;

/**
 * A server's part in the tunings of a cluster: it works for those of others, and offers the runs of
 * its own.
 */
public final class WorkerHost {
  private final ActorSystem<?> system;
  private final ComputeThreads threads;
  private final ActorRef<Invitation> host;

  /**
   * Starts to accept invitations.
   *
   * @param planner for the tunings of other servers
   */
  public WorkerHost(ActorSystem<?> system, ComputeThreads threads, RunPlanner planner) {
    this.system = system;
    this.threads = threads;
    this.host =
        system.systemActorOf(
            accepting(planner, threads), "worker-host-" + UUID.randomUUID(), Props.empty());
    system.receptionist().tell(Receptionist.register(Invitation.SERVERS, host));
  }

  /** An invitation is repeated whenever a server joins or leaves. */
  private static Behavior<Invitation> accepting(RunPlanner planner, ComputeThreads threads) {
    return Behaviors.receive(
        (context, invitation) -> {
          if (context.getChild(invitation.producerId()).isEmpty()) {
            context.spawn(WorkerPool.create(invitation, planner, threads), invitation.producerId());
          }
          return Behaviors.same();
        });
  }

  /**
   * Offers the runs of a tuning to all servers, until the result is closed.
   *
   * @param own the planner of this server, which already has the tuning
   * @param isOver whether the tuning waits for no more runs
   */
  public SharedRuns share(String job, RunPlanner own, BooleanSupplier isOver) {
    AtomicBoolean hasStopped = new AtomicBoolean();
    RunProducer.Owner owner =
        new RunProducer.Owner(host, invitation -> WorkerPool.create(invitation, own, threads));
    ActorRef<RunProducer.Command> producer =
        system.systemActorOf(
            RunProducer.create(job, owner, () -> hasStopped.set(true)),
            "runs-" + UUID.randomUUID(),
            Props.empty());
    return new SharedRuns(producer, threads, () -> hasStopped.get() || isOver.getAsBoolean());
  }
}
