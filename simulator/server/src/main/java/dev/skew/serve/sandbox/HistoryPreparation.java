package dev.skew.serve.sandbox;

import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.sandbox.SandboxRunActor.Built;
import dev.skew.serve.sandbox.SandboxRunActor.Command;
import dev.skew.serve.sandbox.SandboxRunActor.Overdue;
import dev.skew.serve.sandbox.SandboxRunActor.Prepared;
import dev.skew.serve.sandbox.SandboxRunActor.Setup;
import dev.skew.serve.sandbox.SandboxRunActor.Stop;
import dev.skew.serve.sandbox.SandboxRunActor.Waiting;
import java.lang.ref.Reference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Calibrates the history of a sandbox and builds its run. Calibration takes whole simulations, so
 * they run within the memory budget, and only while the sandbox is loaded. Both steps can take
 * seconds, so they use a pool of their own instead of the threads of running sandboxes.
 */
final class HistoryPreparation {
  /** The reply to a query that has not run, and can therefore be sent again. */
  static final String NOT_READY = "the sandbox is still computing its history; retry later";

  /** The interval at which waiting requests are answered; well below a caller's timeout. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  /** How often to send a query, for about three minutes in all. */
  static final int MAX_ATTEMPTS = 90;

  /** How long after its creation a sandbox that has not run keeps its callers waiting. */
  private static final Duration FIRST_START = MAX_WAIT.multipliedBy(MAX_ATTEMPTS - 5);

  private final AtomicInteger simulations = new AtomicInteger();
  private volatile Supplier<String> progress = () -> "waiting to start";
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

  /** Defers all commands until the run is built, and then passes them to it. */
  static Behavior<Command> before(
      Function<Built, Behavior<Command>> running,
      RunRequest request,
      Setup setup,
      MemoryBudget budget) {
    return Behaviors.setup(
        context ->
            Behaviors.withStash(
                Integer.MAX_VALUE,
                stash ->
                    Behaviors.withTimers(
                        timers -> {
                          HistoryPreparation preparation =
                              new HistoryPreparation(context, stash, timers, setup);
                          return preparation.await(
                              preparation.start(request, new BudgetedRunner(budget)), running);
                        })));
  }

  private CompletableFuture<Built> start(RunRequest request, BudgetedRunner budgeted) {
    Executor pool =
        context
            .getSystem()
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("skew.history-dispatcher"));
    SimulationRunner runner =
        (healthy, listener) -> {
          int number = simulations.incrementAndGet();
          String end = DisplayText.clock(healthy.scenario().duration().toNanos());
          LongPredicate watcher =
              nowNanos -> {
                progress =
                    () ->
                        "simulation %d is at %s of %s"
                            .formatted(number, DisplayText.clock(nowNanos), end);
                return isWanted.get();
              };
          return budgeted
              .runWatched(healthy, listener, watcher)
              .orElseThrow(CancellationException::new);
        };
    return CompletableFuture.supplyAsync(() -> prepare(request, runner), pool);
  }

  private Built prepare(RunRequest request, SimulationRunner runner) {
    Calibration calibration = Calibration.of(request.scenario(), request.seed(), runner);
    if (!isWanted.get()) {
      throw new CancellationException();
    }
    progress = () -> "building the run";
    try {
      return setup.build(request);
    } finally {
      // The run finds the calibration in a cache, which keeps it for as long as it is held here.
      Reference.reachabilityFence(calibration);
    }
  }

  private Behavior<Command> await(
      CompletableFuture<Built> pending, Function<Built, Behavior<Command>> running) {
    context.pipeToSelf(pending, Prepared::new);
    timers.startTimerWithFixedDelay(Overdue.OVERDUE, MAX_WAIT);
    return Behaviors.receive(Command.class)
        .onMessage(Prepared.class, done -> stash.unstashAll(next(done, running)))
        .onMessageEquals(Stop.STOP, Behaviors::stopped)
        .onMessageEquals(Overdue.OVERDUE, this::onOverdue)
        .onAnyMessage(
            command -> {
              stash.stash(Waiting.of(command));
              return Behaviors.same();
            })
        .onSignal(PostStop.class, signal -> onStop(pending))
        .build();
  }

  private Behavior<Command> next(Prepared done, Function<Built, Behavior<Command>> running) {
    timers.cancel(Overdue.OVERDUE);
    Throwable failure = done.failure();
    if (failure == null) {
      return running.apply(Objects.requireNonNull(done.result()));
    }
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return SandboxRunActor.failed(
        context,
        setup,
        SandboxRunActor.explain(context, Objects.requireNonNullElse(cause, failure)));
  }

  /**
   * The queries of a new sandbox are sent again, so that its creator needs no retries. Any other
   * sandbox is recovering, and reports its progress as it does during the replay.
   */
  private Behavior<Command> onOverdue() {
    Instant created = Objects.requireNonNull(setup.stored().plan()).created();
    boolean isNew =
        setup.stored().reachedNanos() == 0 && created.plus(FIRST_START).isAfter(Instant.now());
    List<Waiting> waiting = new ArrayList<>();
    stash.forEach(command -> waiting.add(Waiting.of(command)));
    stash.clear();
    for (Waiting each : waiting) {
      if (isNew && each.command() instanceof SandboxRunActor.Query<?>) {
        reject(each, NOT_READY);
      } else if (!isNew && each.replyTo() != null && each.isOverdue()) {
        reject(
            each,
            SandboxException.RECOVERING
                + " and computing its history ("
                + progress.get()
                + "); retry later");
      } else {
        stash.stash(each);
      }
    }
    return Behaviors.same();
  }

  private static void reject(Command command, String reason) {
    SandboxRunActor.reject(
        command, new SandboxException(SandboxException.Kind.UNAVAILABLE, reason));
  }

  private Behavior<Command> onStop(CompletableFuture<Built> pending) {
    isWanted.set(false);
    var unused = pending.thenAccept(built -> built.run().close());
    stash.forEach(command -> SandboxRunActor.reject(command, SandboxRunActor.unloaded()));
    return Behaviors.same();
  }
}
