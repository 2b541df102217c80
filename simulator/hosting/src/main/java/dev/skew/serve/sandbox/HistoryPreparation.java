package dev.skew.serve.sandbox;

import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.sandbox.RunProtocol.Command;
import dev.skew.serve.sandbox.RunProtocol.Overdue;
import dev.skew.serve.sandbox.RunProtocol.PreparationFailed;
import dev.skew.serve.sandbox.RunProtocol.Prepared;
import dev.skew.serve.sandbox.RunProtocol.Stop;
import dev.skew.serve.sandbox.RunProtocol.Waiting;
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
  private static final Duration REPLY_INTERVAL = Duration.ofSeconds(2);

  /** How often to send a query, for about three minutes in all. */
  static final int MAX_ATTEMPTS = 90;

  /** The attempts that a caller still has when its sandbox stops counting as new. */
  private static final int SPARE_ATTEMPTS = 5;

  /** How long after its creation a sandbox that has not run counts as new. */
  private static final Duration NEW_SANDBOX_AGE =
      REPLY_INTERVAL.multipliedBy(MAX_ATTEMPTS - SPARE_ATTEMPTS);

  private static final String DISPATCHER = "skew.history-dispatcher";

  private final AtomicInteger simulations = new AtomicInteger();

  /** Written by the pool, and formatted only if the actor reports it. */
  private volatile Supplier<String> progress = () -> "waiting to start";

  private final AtomicBoolean isWanted = new AtomicBoolean(true);
  private final ActorContext<Command> context;
  private final StashBuffer<Command> stash;
  private final TimerScheduler<Command> timers;
  private final RunSetup setup;

  private HistoryPreparation(
      ActorContext<Command> context,
      StashBuffer<Command> stash,
      TimerScheduler<Command> timers,
      RunSetup setup) {
    this.context = context;
    this.stash = stash;
    this.timers = timers;
    this.setup = setup;
  }

  /** Whether a scenario needs calibration. Any other run is built by its actor. */
  static boolean isNeededFor(Scenario scenario) {
    return !scenario.history().isZero() || scenario.hasNoise();
  }

  /** Defers all commands until the run is built, and then passes them to it. */
  static Behavior<Command> before(
      Function<BuiltRun, Behavior<Command>> running,
      RunRequest request,
      RunSetup setup,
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

  private CompletableFuture<BuiltRun> start(RunRequest request, BudgetedRunner budgeted) {
    Executor pool =
        context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(DISPATCHER));
    SimulationRunner runner =
        (healthy, listener) ->
            budgeted
                .runWatched(healthy, listener, watcherOf(healthy))
                .orElseThrow(CancellationException::new);
    return CompletableFuture.supplyAsync(() -> prepare(request, runner), pool);
  }

  /** Records the progress of one simulation, and ends it when the sandbox is unloaded. */
  private LongPredicate watcherOf(RunRequest simulation) {
    int number = simulations.incrementAndGet();
    String end = DisplayText.clock(simulation.scenario().duration().toNanos());
    return nowNanos -> {
      progress =
          () -> "simulation %d is at %s of %s".formatted(number, DisplayText.clock(nowNanos), end);
      return isWanted.get();
    };
  }

  private BuiltRun prepare(RunRequest request, SimulationRunner runner) {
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
      CompletableFuture<BuiltRun> pending, Function<BuiltRun, Behavior<Command>> running) {
    context.pipeToSelf(
        pending,
        (built, failure) ->
            failure == null ? new Prepared(built) : new PreparationFailed(causeOf(failure)));
    timers.startTimerWithFixedDelay(Overdue.OVERDUE, REPLY_INTERVAL);
    return Behaviors.receive(Command.class)
        .onMessage(Prepared.class, done -> continueAs(running.apply(done.built())))
        .onMessage(PreparationFailed.class, this::onFailed)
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

  private static Throwable causeOf(Throwable failure) {
    return failure instanceof CompletionException
        ? Objects.requireNonNullElse(failure.getCause(), failure)
        : failure;
  }

  private Behavior<Command> onFailed(PreparationFailed failed) {
    return continueAs(
        RunFailures.failed(context, setup, RunFailures.explain(context, failed.cause())));
  }

  private Behavior<Command> continueAs(Behavior<Command> next) {
    timers.cancel(Overdue.OVERDUE);
    return stash.unstashAll(next);
  }

  /**
   * The queries of a new sandbox are sent again, so that its creator needs no retries. Any other
   * sandbox is recovering, and reports its progress as it does during the replay.
   */
  private Behavior<Command> onOverdue() {
    boolean isNew = isNewSandbox();
    List<Waiting> waiting = new ArrayList<>();
    stash.forEach(command -> waiting.add(Waiting.of(command)));
    stash.clear();
    for (Waiting each : waiting) {
      if (isNew && each.command() instanceof RunProtocol.Query<?>) {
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

  private boolean isNewSandbox() {
    Instant created = Objects.requireNonNull(setup.stored().plan()).created();
    return setup.stored().reachedNanos() == 0
        && created.plus(NEW_SANDBOX_AGE).isAfter(Instant.now());
  }

  private static void reject(Command command, String reason) {
    command.reject(new SandboxException(SandboxException.Kind.UNAVAILABLE, reason));
  }

  private Behavior<Command> onStop(CompletableFuture<BuiltRun> pending) {
    isWanted.set(false);
    var unused = pending.thenAccept(built -> built.run().close());
    stash.forEach(command -> command.reject(RunFailures.unloaded()));
    return Behaviors.same();
  }
}
