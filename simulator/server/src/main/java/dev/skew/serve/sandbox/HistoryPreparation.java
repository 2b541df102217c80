package dev.skew.serve.sandbox;

import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.sandbox.SandboxRunActor.Command;
import dev.skew.serve.sandbox.SandboxRunActor.Overdue;
import dev.skew.serve.sandbox.SandboxRunActor.Prepared;
import dev.skew.serve.sandbox.SandboxRunActor.Setup;
import dev.skew.serve.sandbox.SandboxRunActor.Stop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Calibrates the history of a sandbox before its run starts. That takes whole simulations, so they
 * run within the memory budget, and only while the sandbox is loaded. Their pool has one thread per
 * core, so that many starts at once leave time for the sandboxes that already run.
 */
final class HistoryPreparation {
  /** The reply to a query that has not run, and can therefore be sent again. */
  static final String NOT_READY = "the sandbox is still computing its history; retry later";

  /** Leaves most of a caller's timeout for building the run. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  /** How often to send a query, for about three minutes in all. */
  static final int MAX_ATTEMPTS = 90;

  private final AtomicBoolean isWanted = new AtomicBoolean(true);
  private final ActorContext<Command> context;
  private final StashBuffer<Command> stash;
  private final TimerScheduler<Command> timers;
  private final Setup setup;

  private HistoryPreparation(
      ActorContext<Command> context,
      StashBuffer<Command> stash,
      TimerScheduler<Command> timers,
      Setup setup) {
    this.context = context;
    this.stash = stash;
    this.timers = timers;
    this.setup = setup;
  }

  /** Defers all commands until the calibration is complete, and then passes them to the run. */
  static Behavior<Command> before(
      Behavior<Command> running, RunRequest request, Setup setup, MemoryBudget budget) {
    return Behaviors.setup(
        context ->
            Behaviors.withStash(
                Integer.MAX_VALUE,
                stash ->
                    Behaviors.withTimers(
                        timers -> {
                          HistoryPreparation preparation =
                              new HistoryPreparation(context, stash, timers, setup);
                          preparation.start(request, new BudgetedRunner(budget));
                          return preparation.await(running);
                        })));
  }

  private void start(RunRequest request, BudgetedRunner budgeted) {
    Executor pool =
        context
            .getSystem()
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("skew.history-dispatcher"));
    SimulationRunner runner =
        (healthy, listener) ->
            budgeted
                .runWhile(healthy, listener, isWanted::get)
                .orElseThrow(CancellationException::new);
    context.pipeToSelf(
        CompletableFuture.supplyAsync(
            () -> Calibration.of(request.scenario(), request.seed(), runner), pool),
        Prepared::new);
    timers.startTimerWithFixedDelay(Overdue.OVERDUE, MAX_WAIT);
  }

  private Behavior<Command> await(Behavior<Command> running) {
    return Behaviors.receive(Command.class)
        .onMessage(Prepared.class, done -> stash.unstashAll(next(done.failure(), running)))
        .onMessageEquals(Stop.STOP, Behaviors::stopped)
        .onMessageEquals(Overdue.OVERDUE, this::onOverdue)
        .onAnyMessage(
            command -> {
              stash.stash(command);
              return Behaviors.same();
            })
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> next(@Nullable Throwable failure, Behavior<Command> running) {
    timers.cancel(Overdue.OVERDUE);
    if (failure == null) {
      return running;
    }
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return SandboxRunActor.failed(
        context,
        setup,
        SandboxRunActor.explain(context, Objects.requireNonNullElse(cause, failure)));
  }

  private Behavior<Command> onOverdue() {
    List<Command> waiting = new ArrayList<>();
    stash.forEach(waiting::add);
    stash.clear();
    for (Command command : waiting) {
      if (command instanceof SandboxRunActor.Query<?>) {
        SandboxRunActor.reject(
            command, new SandboxException(SandboxException.Kind.UNAVAILABLE, NOT_READY));
      } else {
        stash.stash(command);
      }
    }
    return Behaviors.same();
  }

  private Behavior<Command> onStop() {
    isWanted.set(false);
    stash.forEach(command -> SandboxRunActor.reject(command, SandboxRunActor.unloaded()));
    return Behaviors.same();
  }
}
