package dev.skew.serve.sandbox;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.world.fault.FaultSyntaxException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * Advances a {@link SandboxRun} at its pace on a separate dispatcher. It works in slices of a few
 * milliseconds, so that many runs share a few threads and stay responsive.
 */
final class SandboxRunActor extends AbstractBehavior<SandboxRunActor.Command> {

  /** The maximum wall time of a slice. */
  private static final long SLICE_NANOS = 4_000_000;

  private static final Duration TICK = Duration.ofMillis(50);

  /** How often progress is written to the journal. */
  private static final long PROGRESS_INTERVAL_NANOS = 1_000_000_000L;

  /** The minimum interval between publications of new events. */
  private static final long PUBLISH_INTERVAL_NANOS = 100_000_000;

  private static final long FIRST_STEP_NANOS = 10_000_000;

  /** How long a request waits for recovery; less than its caller waits for a reply. */
  private static final long MAX_WAIT_NANOS = 15_000_000_000L;

  sealed interface Command {

    /** Null if no reply is expected. */
    default @Nullable ActorRef<? extends StatusReply<?>> replyTo() {
      return null;
    }
  }

  /** Pauses the run until a command is executed or dropped, and reports the current time. */
  record Hold(SandboxProtocol.Execute command) implements Command {
    @Override
    public ActorRef<StatusReply<CommandResult>> replyTo() {
      return command.replyTo();
    }
  }

  enum Stop implements Command {
    STOP
  }

  /** Executes a stored command, and ends a {@link Hold}. */
  record Execute(String line, boolean byTrainer, ActorRef<StatusReply<CommandResult>> replyTo)
      implements Command {}

  /** Ends a {@link Hold} without executing a command. */
  enum Release implements Command {
    RELEASE
  }

  record SetPace(Pace pace) implements Command {}

  /** A query, which is deferred until recovery is complete. */
  record Query<T>(Function<SandboxRun, T> function, ActorRef<StatusReply<T>> replyTo)
      implements Command {

    void reply(SandboxRun run) {
      try {
        replyTo.tell(StatusReply.success(function.apply(run)));
      } catch (RuntimeException
          | StackOverflowError failure) { // A failed query must not stop the sandbox.
        replyTo.tell(StatusReply.error(failure));
      }
    }
  }

  /** Ends a {@link HistoryPreparation}. */
  record Prepared(@Nullable Built result, @Nullable Throwable failure) implements Command {}

  /** A run that has not advanced yet, and the receiver of its checkpoints. */
  record Built(SandboxRun run, CheckpointVerifier verifier) {}

  /** Makes a {@link HistoryPreparation} answer the queries that wait for it. */
  enum Overdue implements Command {
    OVERDUE
  }

  private enum Tick implements Command {
    ADVANCE
  }

  /**
   * The parameters of a run.
   *
   * @param request the run to build
   * @param factory builds the run on any thread, given a receiver for its checkpoints
   * @param onProgress is called whenever progress is reported to the entity
   */
  record Setup(
      Supplier<RunRequest> request,
      BiFunction<RunRequest, Consumer<Checkpoint>, SandboxRun> factory,
      SandboxState stored,
      ActorRef<SandboxProtocol.Command> entity,
      SandboxStatus status,
      Consumer<SandboxRun> onProgress) {

    Built build(RunRequest wanted) {
      CheckpointVerifier verifier = new CheckpointVerifier(stored.checkpoints());
      return new Built(factory.apply(wanted, verifier::onCheckpoint), verifier);
    }
  }

  /** A request that waits for recovery, which includes the {@link HistoryPreparation}. */
  record Waiting(Command command, long sinceWallNanos) implements Command {
    static Waiting of(Command command) {
      return command instanceof Waiting earlier ? earlier : new Waiting(command, wallNanos());
    }

    boolean isOverdue() {
      return wallNanos() - sinceWallNanos > MAX_WAIT_NANOS;
    }

    @Override
    public @Nullable ActorRef<? extends StatusReply<?>> replyTo() {
      return command.replyTo();
    }
  }

  private final TimerScheduler<Command> timers;
  private final Clock clock;
  private final Setup setup;
  private final MemoryBudget.Lease lease;
  private final CheckpointVerifier verifier;
  private final SandboxRun run;
  private final Pacer pacer;
  private final long resumeNanos;
  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private long stepNanos = FIRST_STEP_NANOS;
  private int holds;
  private long reportedNanos;
  private long reportedAtWallNanos;
  private long publishedAtWallNanos;
  private boolean isSliceScheduled;
  private long checkedAtWallNanos;
  private @Nullable SandboxException limit;

  static Behavior<Command> create(Setup setup, MemoryBudget budget, Clock clock) {
    return guarded(
        setup,
        context -> {
          RunRequest request = setup.request().get();
          Function<Built, Behavior<Command>> running =
              built ->
                  Behaviors.withTimers(
                      timers ->
                          guarded(
                              setup,
                              own ->
                                  new SandboxRunActor(own, timers, setup, built, budget, clock)));
          return request.scenario().history().isZero() && !request.scenario().hasNoise()
              ? running.apply(setup.build(request))
              : HistoryPreparation.before(running, request, setup, budget);
        });
  }

  private static Behavior<Command> guarded(
      Setup setup, Function<ActorContext<Command>, Behavior<Command>> start) {
    return Behaviors.setup(
        context -> {
          try {
            return start.apply(context);
          } catch (RuntimeException | AssertionError | StackOverflowError e) {
            return failed(context, setup, explain(context, e));
          }
        });
  }

  private SandboxRunActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Setup setup,
      Built built,
      MemoryBudget budget,
      Clock clock) {
    super(context);
    this.timers = timers;
    this.setup = setup;
    this.clock = clock;
    this.verifier = built.verifier();
    this.run = built.run();
    this.lease = budget.lease(() -> setup.entity().tell(SandboxProtocol.Idle.IDLE));
    this.resumeNanos = setup.stored().reachedNanos();
    this.pacer = new Pacer(setup.stored().pace(), resumeNanos, wallNanos());
    this.reportedAtWallNanos = wallNanos();
    this.publishedAtWallNanos = wallNanos();
    this.checkedAtWallNanos = wallNanos() - MemoryBudget.CHECK_INTERVAL_NANOS;
    scheduleSlice();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Stop.STOP, Behaviors::stopped)
        .onMessage(Command.class, this::handleSafely)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  /** A failure ends only this run, and every caller gets the reason. */
  private Behavior<Command> handleSafely(Command command) {
    try {
      return command == Tick.ADVANCE ? onSlice() : onCommand(command);
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      SandboxException reason = explain(getContext(), e);
      reject(command, reason);
      close(reason);
      return failed(getContext(), setup, reason);
    }
  }

  static SandboxException explain(ActorContext<Command> context, Throwable failure) {
    if (failure instanceof SandboxException known) {
      return known;
    }
    context.getLog().error("the simulation of {} failed", context.getSelf().path(), failure);
    return new SandboxException(
        Kind.BROKEN, "the sandbox stopped with an internal error: " + failure.getMessage());
  }

  static Behavior<Command> failed(
      ActorContext<Command> context, Setup setup, SandboxException reason) {
    setup.entity().tell(new SandboxProtocol.Failed(context.getSelf(), reason));
    return Behaviors.receiveMessage(
        command -> {
          reject(command, reason);
          return command == Stop.STOP ? Behaviors.stopped() : Behaviors.same();
        });
  }

  static void reject(Command command, SandboxException reason) {
    ActorRef<? extends StatusReply<?>> replyTo = command.replyTo();
    if (replyTo != null) {
      reason.sendTo(replyTo);
    }
  }

  /** Monotonic, so that changes to the system clock do not affect durations. */
  private static long wallNanos() {
    return System.nanoTime();
  }

  private Behavior<Command> onCommand(Command command) {
    Waiting request = Waiting.of(command);
    if (isRecovering() && request.replyTo() != null) {
      waiting.add(request);
    } else {
      handle(request.command());
    }
    return this;
  }

  private void handle(Command command) {
    if (command instanceof Query<?> query) {
      run.setPaused(isStopped());
      query.reply(run);
      if (isStopped()) {
        lease.idle();
      }
    } else if (command instanceof Hold hold) {
      hold(hold);
    } else if (command instanceof Execute execute) {
      execute(execute);
      release();
    } else if (command instanceof SetPace setPace) {
      pacer.set(setPace.pace(), run.nowNanos(), wallNanos());
      if (setPace.pace().state() != Pace.State.PAUSED) {
        limit = null;
        setup.status().setLimit(null);
        checkMemory();
      }
      recordSpeed();
      scheduleSlice();
    } else {
      release();
    }
  }

  private void hold(Hold hold) {
    if (limit != null) {
      reject(hold, limit);
    } else if (run.isOver() || setup.stored().score() != null) {
      reject(hold, runEnded());
    } else {
      holds++;
      setup
          .entity()
          .tell(new SandboxProtocol.Held(getContext().getSelf(), hold.command(), run.nowNanos()));
    }
  }

  private static SandboxException runEnded() {
    return new SandboxException(Kind.CONFLICT, "the run has ended; fork it to try other commands");
  }

  private void execute(Execute execute) {
    if (run.isOver()) { // an earlier command at the same time ended it
      reject(execute, runEnded());
      return;
    }
    verifier.onCommand(run.nowNanos());
    try {
      CommandResult result = run.execute(execute.line(), execute.byTrainer());
      execute.replyTo().tell(StatusReply.success(result));
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("a stored command is invalid", e);
    }
  }

  private void release() {
    holds--;
    scheduleSlice();
  }

  private boolean isRecovering() {
    return run.nowNanos() < resumeNanos && !run.isOver() && limit == null;
  }

  /** Schedules the next slice without waiting for a tick. */
  private void scheduleSlice() {
    timers.cancel(Tick.ADVANCE);
    if (!isSliceScheduled) {
      isSliceScheduled = true;
      getContext().getSelf().tell(Tick.ADVANCE);
    }
  }

  private Behavior<Command> onSlice() {
    isSliceScheduled = false;
    if (isRecovering()) {
      advanceToward(resumeNanos);
      if (isRecovering()) {
        expireWaiting();
        scheduleSlice();
        return this;
      }
      run.rebaseClock(setup.status().advancedAtMillis());
      pacer.set(pacer.pace(), run.nowNanos(), wallNanos());
      recordSpeed();
    }
    while (!waiting.isEmpty()) {
      handle(waiting.remove().command());
    }
    if (holds > 0 || run.isOver() || limit != null) {
      reportProgress();
      return this;
    }
    long due = pacer.dueNanos(wallNanos());
    advanceToward(due);
    if (run.nowNanos() < due && !run.isOver()) {
      if (pacer.resetIfLagging(run.nowNanos(), wallNanos())) {
        recordSpeed();
      }
      scheduleSlice();
    } else if (pacer.pace().stateAt(run.nowNanos()) != Pace.State.PAUSED) {
      timers.startSingleTimer(Tick.ADVANCE, Tick.ADVANCE, TICK);
    }
    reportProgress();
    return this;
  }

  private void expireWaiting() {
    while (!waiting.isEmpty() && waiting.element().isOverdue()) {
      String progress =
          "%s and has replayed %s of %s; retry later"
              .formatted(
                  SandboxException.RECOVERING,
                  DisplayText.clock(run.nowNanos()),
                  DisplayText.clock(resumeNanos));
      reject(waiting.remove().command(), new SandboxException(Kind.UNAVAILABLE, progress));
    }
  }

  /**
   * Pauses at a memory limit. A recovery that is only temporarily short of memory is abandoned, to
   * be retried.
   */
  private void checkMemory() {
    checkedAtWallNanos = wallNanos();
    boolean isReplay = isRecovering();
    SandboxException reached = lease.resize(run.estimatedBytes(), isReplay).orElse(null);
    if (reached == null || run.isOver()) {
      return;
    }
    if (isReplay && reached.kind() == Kind.UNAVAILABLE) {
      throw reached;
    }
    limit = reached;
    String rest =
        isReplay ? "; the stored history continues to " + DisplayText.clock(resumeNanos) : "";
    setup.status().setLimit(reached.getMessage() + rest);
    reportProgress();
    setup.entity().tell(new SandboxProtocol.LimitReached(getContext().getSelf()));
  }

  /** Runs one slice, adapting the step size so that a slice takes a few steps. */
  private void advanceToward(long nanos) {
    long startNanos = wallNanos();
    for (long spentNanos = 0;
        spentNanos < SLICE_NANOS && run.nowNanos() < nanos && !run.isOver(); ) {
      run.advanceTo(Math.min(nanos, run.nowNanos() + stepNanos));
      long tookNanos = wallNanos() - startNanos - spentNanos;
      spentNanos += tookNanos;
      if (tookNanos > SLICE_NANOS / 2) {
        stepNanos = Math.max(1, stepNanos / 2);
      } else if (tookNanos < SLICE_NANOS / 8) {
        stepNanos = Math.min(MemoryBudget.MAX_STEP_NANOS, stepNanos * 2);
      }
    }
    if (run.isOver()) {
      verifier.onEnd();
    }
    verifier.divergence().ifPresent(setup.status()::setDivergence);
    if (isStopped() || wallNanos() - checkedAtWallNanos >= MemoryBudget.CHECK_INTERVAL_NANOS) {
      checkMemory();
    }
  }

  private boolean isStopped() {
    return run.isOver()
        || limit != null
        || pacer.pace().stateAt(run.nowNanos()) == Pace.State.PAUSED;
  }

  /** A fast-forward is recorded as speed 0, so it appears as jumps in wall time. */
  private void recordSpeed() {
    boolean isSteady = !isStopped() && pacer.pace().state() == Pace.State.RUNNING;
    run.recordSpeed(isSteady ? pacer.pace().speed() : 0, clock.millis());
  }

  private void reportProgress() {
    boolean isStopped = isStopped();
    long now = wallNanos();
    if (isStopped || now - publishedAtWallNanos > PUBLISH_INTERVAL_NANOS) {
      publishedAtWallNanos = now;
      run.publishEvents();
    }
    if (run.nowNanos() > reportedNanos
        && (isStopped || now - reportedAtWallNanos > PROGRESS_INTERVAL_NANOS)) {
      reportedNanos = run.nowNanos();
      reportedAtWallNanos = now;
      setup
          .entity()
          .tell(
              new SandboxProtocol.Progress(
                  getContext().getSelf(), reportedNanos, verifier.toStore()));
      if (reportedNanos > resumeNanos) {
        setup.status().setAdvancedAtMillis(clock.millis());
      }
      setup.onProgress().accept(run);
      recordSpeed();
    }
    if (isStopped) {
      lease.idle();
    }
  }

  private Behavior<Command> onStop() {
    close(unloaded());
    return this;
  }

  static SandboxException unloaded() {
    return new SandboxException(Kind.UNAVAILABLE, "the sandbox was unloaded; retry");
  }

  private void close(SandboxException reason) {
    waiting.forEach(each -> reject(each.command(), reason));
    lease.close();
    run.close();
  }
}
