package dev.skew.serve.sandbox;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.sandbox.RunProtocol.Advance;
import dev.skew.serve.sandbox.RunProtocol.Command;
import dev.skew.serve.sandbox.RunProtocol.Execute;
import dev.skew.serve.sandbox.RunProtocol.Hold;
import dev.skew.serve.sandbox.RunProtocol.Query;
import dev.skew.serve.sandbox.RunProtocol.Release;
import dev.skew.serve.sandbox.RunProtocol.SetPace;
import dev.skew.serve.sandbox.RunProtocol.Stop;
import dev.skew.serve.sandbox.RunProtocol.Waiting;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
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
 * Gives a {@link PacedRun} its slices on a separate dispatcher, and passes requests to it between
 * them. Each slice is one message, so that many runs share a few threads and stay responsive.
 */
final class SandboxRunActor extends AbstractBehavior<Command> {

  /** The wall time between the slices of a run that keeps up with its pace. */
  private static final Duration SLICE_DELAY = Duration.ofMillis(50);

  private final TimerScheduler<Command> timers;
  private final RunSetup setup;
  private final PacedRun run;

  /** The requests that arrived during recovery, oldest first. */
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  private boolean isSliceInMailbox;

  static Behavior<Command> create(RunSetup setup, MemoryBudget budget, Clock clock) {
    Function<BuiltRun, Behavior<Command>> running = built -> running(built, setup, budget, clock);
    return RunFailures.guarded(
        setup,
        context -> {
          RunRequest request = setup.request().get();
          return HistoryPreparation.isNeededFor(request.scenario())
              ? HistoryPreparation.before(running, request, setup, budget)
              : running.apply(setup.build(request));
        });
  }

  private static Behavior<Command> running(
      BuiltRun built, RunSetup setup, MemoryBudget budget, Clock clock) {
    return RunFailures.guarded(
        setup,
        context -> {
          PacedRun run =
              new PacedRun(
                  built,
                  setup,
                  budget.lease(() -> setup.entity().tell(SandboxProtocol.Idle.IDLE)),
                  new PacedRun.WallClock(clock, System::nanoTime),
                  new EntityNotifier(setup, context.getSelf()));
          return Behaviors.withTimers(timers -> new SandboxRunActor(context, timers, setup, run));
        });
  }

  private SandboxRunActor(
      ActorContext<Command> context, TimerScheduler<Command> timers, RunSetup setup, PacedRun run) {
    super(context);
    this.timers = timers;
    this.setup = setup;
    this.run = run;
    requestSlice();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Stop.STOP, Behaviors::stopped)
        .onMessage(Command.class, this::handleSafely)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> handleSafely(Command command) {
    try {
      if (command == Advance.ADVANCE) {
        onSlice();
      } else {
        onRequest(Waiting.of(command));
      }
      return this;
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      SandboxException reason = RunFailures.explain(getContext(), e);
      command.reject(reason);
      close(reason);
      return RunFailures.failed(getContext(), setup, reason);
    }
  }

  private void onSlice() {
    isSliceInMailbox = false;
    if (run.isRecovering()) {
      run.recover();
    }
    if (run.isRecovering()) {
      rejectOverdueRequests();
      requestSlice();
      return;
    }
    while (!waiting.isEmpty()) {
      handle(waiting.remove().command());
    }
    switch (run.advance()) {
      case IMMEDIATELY -> requestSlice();
      case AFTER_DELAY -> timers.startSingleTimer(Advance.ADVANCE, SLICE_DELAY);
      case NONE -> {}
    }
    run.reportProgress();
  }

  private void rejectOverdueRequests() {
    while (!waiting.isEmpty() && waiting.element().isOverdue()) {
      waiting.remove().reject(run.stillRecovering());
    }
  }

  private void onRequest(Waiting request) {
    if (run.isRecovering() && request.replyTo() != null) {
      waiting.add(request);
    } else {
      handle(request.command());
    }
  }

  private void handle(Command command) {
    if (command instanceof Query<?> query) {
      run.query(query::reply);
    } else if (command instanceof Hold hold) {
      onHold(hold);
    } else if (command instanceof Execute execute) {
      onExecute(execute);
    } else if (command instanceof RunProtocol.Cancel cancel) {
      run.cancel(cancel.index());
      release();
    } else if (command == Release.RELEASE) {
      release();
    } else if (command instanceof SetPace setPace) {
      run.setPace(setPace.pace());
      requestSlice();
    } else if (command instanceof RunProtocol.StartMove start) {
      run.startMove(start.move());
      requestSlice();
    } else {
      throw new IllegalArgumentException("unhandled message " + command);
    }
  }

  private void onHold(Hold hold) {
    Optional<SandboxException> refusal = run.commandRefusal();
    if (refusal.isPresent()) {
      hold.reject(refusal.get());
      return;
    }
    long atNanos = run.hold();
    setup.entity().tell(new SandboxProtocol.Held(getContext().getSelf(), hold.change(), atNanos));
  }

  private void onExecute(Execute execute) {
    run.execute(execute.command())
        .ifPresentOrElse(
            result -> execute.replyTo().tell(StatusReply.success(result)),
            () -> execute.reject(PacedRun.runEnded()));
    release();
  }

  private void release() {
    run.release();
    requestSlice();
  }

  /** Runs the next slice without a delay, after the messages that are already in the mailbox. */
  private void requestSlice() {
    timers.cancel(Advance.ADVANCE);
    if (!isSliceInMailbox) {
      isSliceInMailbox = true;
      getContext().getSelf().tell(Advance.ADVANCE);
    }
  }

  private Behavior<Command> onStop() {
    close(RunFailures.unloaded());
    return this;
  }

  private void close(SandboxException reason) {
    waiting.forEach(request -> request.reject(reason));
    run.close();
  }

  /** Names the sender in each message, so that the entity can ignore a run that it has unloaded. */
  private record EntityNotifier(RunSetup setup, ActorRef<Command> sender)
      implements PacedRun.Listener {

    @Override
    public void onProgress(SandboxRun run, @Nullable Checkpoint checkpoint) {
      setup.entity().tell(new SandboxProtocol.Progress(sender, run.nowNanos(), checkpoint));
      setup.onProgress().accept(run);
    }

    @Override
    public void onMoveEnded(String id, ClockMove.Result result) {
      setup.entity().tell(new SandboxProtocol.Arrived(sender, id, result));
    }

    @Override
    public void onLimitReached() {
      setup.entity().tell(new SandboxProtocol.LimitReached(sender));
    }
  }
}
