package dev.skew.serve.sandbox;

import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.sandbox.SandboxRunActor.Command;
import dev.skew.serve.sandbox.SandboxRunActor.Prepared;
import dev.skew.serve.sandbox.SandboxRunActor.Setup;
import dev.skew.serve.sandbox.SandboxRunActor.Stop;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Calibrates the history of a sandbox before its run starts. That takes whole simulations, so they
 * run on the blocking dispatcher, within the memory budget, and only while the sandbox is loaded.
 */
final class HistoryPreparation {
  private final AtomicBoolean isWanted = new AtomicBoolean(true);
  private final ActorContext<Command> context;
  private final StashBuffer<Command> stash;
  private final Setup setup;

  private HistoryPreparation(
      ActorContext<Command> context, StashBuffer<Command> stash, Setup setup) {
    this.context = context;
    this.stash = stash;
    this.setup = setup;
  }

  /** Defers all commands until the calibration is complete, and then passes them to the run. */
  static Behavior<Command> before(
      Behavior<Command> running, RunRequest request, Setup setup, MemoryBudget budget) {
    return Behaviors.setup(
        context ->
            Behaviors.withStash(
                Integer.MAX_VALUE,
                stash -> {
                  HistoryPreparation preparation = new HistoryPreparation(context, stash, setup);
                  preparation.start(request, new BudgetedRunner(budget));
                  return preparation.await(running);
                }));
  }

  private void start(RunRequest request, BudgetedRunner budgeted) {
    Executor blocking =
        context
            .getSystem()
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("skew.blocking-dispatcher"));
    SimulationRunner runner =
        (healthy, listener) ->
            budgeted
                .runWhile(healthy, listener, isWanted::get)
                .orElseThrow(CancellationException::new);
    context.pipeToSelf(
        CompletableFuture.supplyAsync(
            () -> Calibration.of(request.scenario(), request.seed(), runner), blocking),
        Prepared::new);
  }

  private Behavior<Command> await(Behavior<Command> running) {
    return Behaviors.receive(Command.class)
        .onMessage(Prepared.class, done -> stash.unstashAll(next(done.failure(), running)))
        .onMessageEquals(Stop.STOP, Behaviors::stopped)
        .onAnyMessage(
            command -> {
              stash.stash(command);
              return Behaviors.same();
            })
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> next(@Nullable Throwable failure, Behavior<Command> running) {
    if (failure == null) {
      return running;
    }
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return SandboxRunActor.failed(
        context,
        setup,
        SandboxRunActor.explain(context, Objects.requireNonNullElse(cause, failure)));
  }

  private Behavior<Command> onStop() {
    isWanted.set(false);
    stash.forEach(command -> SandboxRunActor.reject(command, SandboxRunActor.unloaded()));
    return Behaviors.same();
  }
}
