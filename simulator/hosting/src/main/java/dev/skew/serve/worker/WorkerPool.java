package dev.skew.serve.worker;

import dev.skew.map.trial.RemoteRuns;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The consumers of one server for one tuning: one per thread, from when it has planned the runs
 * until the producer stops.
 */
final class WorkerPool extends AbstractBehavior<WorkerPool.Command> {
  sealed interface Command {}

  private record Planned(RemoteRuns runs) implements Command {}

  private record Declined(Throwable reason) implements Command {}

  private final Invitation invitation;
  private final ComputeThreads threads;
  private final AtomicBoolean hasStopped = new AtomicBoolean();

  static Behavior<Command> create(
      Invitation invitation, RunPlanner planner, ComputeThreads threads) {
    return Behaviors.setup(context -> new WorkerPool(context, invitation, planner, threads));
  }

  private WorkerPool(
      ActorContext<Command> context,
      Invitation invitation,
      RunPlanner planner,
      ComputeThreads threads) {
    super(context);
    this.invitation = invitation;
    this.threads = threads;
    context.watch(invitation.producer());
    context.pipeToSelf(
        CompletableFuture.supplyAsync(
            () -> planner.plan(invitation.job(), hasStopped::get), threads),
        (runs, failure) ->
            failure == null
                ? new Planned(runs)
                : new Declined(Objects.requireNonNullElse(failure.getCause(), failure)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Planned.class, this::onPlanned)
        .onMessage(Declined.class, this::onDeclined)
        .onSignal(Terminated.class, signal -> Behaviors.stopped())
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<Command> onPlanned(Planned planned) {
    for (int i = 0; i < threads.count(); i++) {
      getContext()
          .watch(
              getContext()
                  .spawn(RunConsumer.create(invitation, planned.runs(), threads), "consumer-" + i));
    }
    return this;
  }

  private Behavior<Command> onDeclined(Declined declined) {
    getContext()
        .getLog()
        .warn(
            "this server takes no runs of {}: {}",
            invitation.job(),
            declined.reason().getMessage());
    return Behaviors.stopped();
  }

  private Behavior<Command> onPostStop() {
    hasStopped.set(true);
    return this;
  }
}
