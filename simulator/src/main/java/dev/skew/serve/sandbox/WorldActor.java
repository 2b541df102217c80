package dev.skew.serve.sandbox;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.serve.result.Words;
import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.world.fault.FaultSyntaxException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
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
 * Moves a {@link World} on at its pace, in slices of a few milliseconds, so that many of them share
 * a few threads and each has time for questions. Runs on a dispatcher of its own.
 */
final class WorldActor extends AbstractBehavior<WorldActor.Command> {

  /** How long a slice may take. */
  private static final long SLICE_NANOS = 4_000_000;

  private static final Duration TICK = Duration.ofMillis(50);

  /** How often the journal learns how far the run is. */
  private static final long MARK_INTERVAL_NANOS = 1_000_000_000L;

  /** How often those who follow the events hear of new ones, at most. */
  private static final long NEWS_INTERVAL_NANOS = 100_000_000;

  private static final long FIRST_STEP_NANOS = 10_000_000;

  /** How long a request waits for recovery; less than its caller waits for a reply. */
  private static final long MAX_WAIT_NANOS = 15_000_000_000L;

  sealed interface Command {

    /** Who waits for a reply, if anyone does. */
    default @Nullable ActorRef<? extends StatusReply<?>> replyTo() {
      return null;
    }
  }

  /** Stand still until a command has been performed or dropped, and say where. */
  record Hold(SandboxProtocol.Act act) implements Command {
    @Override
    public ActorRef<StatusReply<Done>> replyTo() {
      return act.replyTo();
    }
  }

  enum Stop implements Command {
    STOP
  }

  /** Do what has been stored; ends a {@link Hold}. */
  record Perform(String line, boolean byTrainer, ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /** Ends a {@link Hold} of which nothing came. */
  enum Release implements Command {
    RELEASE
  }

  record SetPace(Pace pace) implements Command {}

  /** A question; asked when the run has come to where it was in its former life. */
  record Look<T>(Function<World, T> question, ActorRef<StatusReply<T>> replyTo) implements Command {

    void answer(World world) {
      try {
        replyTo.tell(StatusReply.success(question.apply(world)));
      } catch (RuntimeException | StackOverflowError failure) { // one bad question ends no sandbox
        replyTo.tell(StatusReply.error(failure));
      }
    }
  }

  private enum Tick implements Command {
    GO_ON
  }

  /**
   * What a world is started with.
   *
   * @param factory builds the world, on the actor's thread, with a receiver for its checkpoints
   * @param onlooker is shown the world whenever its progress is reported to the entity
   */
  record Setup(
      Function<Consumer<Checkpoint>, World> factory,
      SandboxState stored,
      ActorRef<SandboxProtocol.Command> entity,
      SandboxStatus status,
      Consumer<World> onlooker) {}

  private record Waiting(Command command, long sinceWallNanos) {}

  private final TimerScheduler<Command> timers;
  private final Clock clock;
  private final Setup setup;
  private final MemoryBudget.Lease lease;
  private final CheckpointVerifier verifier;
  private final World world;
  private final Pacer pacer;
  private final long resumeNanos;
  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private long stepNanos = FIRST_STEP_NANOS;
  private int holds;
  private long markedNanos;
  private long markedAtWallNanos;
  private long newsAtWallNanos;
  private boolean isToldToGoOn;
  private long checkedAtWallNanos;
  private @Nullable SandboxException limit;

  static Behavior<Command> create(Setup setup, MemoryBudget budget, Clock clock) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  try {
                    return new WorldActor(context, timers, setup, budget, clock);
                  } catch (RuntimeException | AssertionError | StackOverflowError e) {
                    return failed(context, setup, explain(context, e));
                  }
                }));
  }

  private WorldActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Setup setup,
      MemoryBudget budget,
      Clock clock) {
    super(context);
    this.timers = timers;
    this.setup = setup;
    this.clock = clock;
    this.verifier = new CheckpointVerifier(setup.stored().checkpoints());
    this.world = setup.factory().apply(verifier::onCheckpoint);
    this.lease = budget.lease(() -> setup.entity().tell(SandboxProtocol.Idle.IDLE));
    this.resumeNanos = setup.stored().reachedNanos();
    this.pacer = new Pacer(setup.stored().pace(), resumeNanos, wallNanos());
    this.markedAtWallNanos = wallNanos();
    this.newsAtWallNanos = wallNanos();
    this.checkedAtWallNanos = wallNanos() - MemoryBudget.CHECK_INTERVAL_NANOS;
    goOn();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Stop.STOP, Behaviors::stopped)
        .onMessage(Command.class, this::guarded)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  /** A failure ends this world only, and every caller gets the reason. */
  private Behavior<Command> guarded(Command command) {
    try {
      return command == Tick.GO_ON ? onGoOn() : onCommand(command);
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      SandboxException reason = explain(getContext(), e);
      refuse(command, reason);
      close(reason);
      return failed(getContext(), setup, reason);
    }
  }

  private static SandboxException explain(ActorContext<Command> context, Throwable failure) {
    if (failure instanceof SandboxException known) {
      return known;
    }
    context.getLog().error("the simulation of {} failed", context.getSelf().path(), failure);
    return new SandboxException(
        Kind.BROKEN, "the sandbox stopped with an internal error: " + failure.getMessage());
  }

  private static Behavior<Command> failed(
      ActorContext<Command> context, Setup setup, SandboxException reason) {
    setup.entity().tell(new SandboxProtocol.Failed(context.getSelf(), reason));
    return Behaviors.receiveMessage(
        command -> {
          refuse(command, reason);
          return command == Stop.STOP ? Behaviors.stopped() : Behaviors.same();
        });
  }

  private static void refuse(Command command, SandboxException reason) {
    ActorRef<? extends StatusReply<?>> replyTo = command.replyTo();
    if (replyTo != null) {
      reason.sendTo(replyTo);
    }
  }

  /** For how long something took; a clock that somebody sets would tell nonsense. */
  private static long wallNanos() {
    return System.nanoTime();
  }

  private Behavior<Command> onCommand(Command command) {
    if (isCatchingUp() && command.replyTo() != null) {
      waiting.add(new Waiting(command, wallNanos()));
    } else {
      carryOut(command);
    }
    return this;
  }

  private void carryOut(Command command) {
    if (command instanceof Look<?> look) {
      look.answer(world);
      if (stands()) {
        lease.idle();
      }
    } else if (command instanceof Hold hold) {
      hold(hold);
    } else if (command instanceof Perform perform) {
      perform(perform);
      release();
    } else if (command instanceof SetPace order) {
      pacer.set(order.pace(), world.nowNanos(), wallNanos());
      if (order.pace().state() != Pace.State.PAUSED) {
        limit = null;
        setup.status().setLimit(null);
        checkMemory();
      }
      tellSpeed();
      goOn();
    } else {
      release();
    }
  }

  private void hold(Hold hold) {
    if (limit != null) {
      refuse(hold, limit);
    } else if (world.isOver() || setup.stored().score() != null) {
      refuse(hold, over());
    } else {
      holds++;
      setup
          .entity()
          .tell(new SandboxProtocol.Held(getContext().getSelf(), hold.act(), world.nowNanos()));
    }
  }

  private static SandboxException over() {
    return new SandboxException(Kind.CONFLICT, "the run has ended; fork it to try other commands");
  }

  private void perform(Perform perform) {
    if (world.isOver()) { // an earlier command at the same time ended it
      refuse(perform, over());
      return;
    }
    verifier.onCommand(world.nowNanos());
    try {
      Done done = world.perform(perform.line(), perform.byTrainer());
      perform.replyTo().tell(StatusReply.success(done));
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("a stored command is invalid", e);
    }
  }

  private void release() {
    holds--;
    goOn();
  }

  private boolean isCatchingUp() {
    return world.nowNanos() < resumeNanos && !world.isOver() && limit == null;
  }

  /** At once, and not at the next tick. */
  private void goOn() {
    timers.cancel(Tick.GO_ON);
    if (!isToldToGoOn) {
      isToldToGoOn = true;
      getContext().getSelf().tell(Tick.GO_ON);
    }
  }

  private Behavior<Command> onGoOn() {
    isToldToGoOn = false;
    if (isCatchingUp()) {
      moveTowards(resumeNanos);
      if (isCatchingUp()) {
        expireWaiting();
        goOn();
        return this;
      }
      world.reachedBy(setup.status().advancedAtMillis());
      pacer.set(pacer.pace(), world.nowNanos(), wallNanos());
      tellSpeed();
    }
    while (!waiting.isEmpty()) {
      carryOut(waiting.remove().command());
    }
    if (holds > 0 || world.isOver() || limit != null) {
      mark();
      return this;
    }
    long due = pacer.dueNanos(wallNanos());
    moveTowards(due);
    if (world.nowNanos() < due && !world.isOver()) {
      if (pacer.forgive(world.nowNanos(), wallNanos())) {
        tellSpeed();
      }
      goOn();
    } else if (pacer.pace().stateAt(world.nowNanos()) != Pace.State.PAUSED) {
      timers.startSingleTimer(Tick.GO_ON, Tick.GO_ON, TICK);
    }
    mark();
    return this;
  }

  private void expireWaiting() {
    while (!waiting.isEmpty()
        && wallNanos() - waiting.element().sinceWallNanos() > MAX_WAIT_NANOS) {
      String progress =
          "the sandbox is recovering and has replayed %s of %s; retry later"
              .formatted(Words.clock(world.nowNanos()), Words.clock(resumeNanos));
      refuse(waiting.remove().command(), new SandboxException(Kind.UNAVAILABLE, progress));
    }
  }

  /** Pauses at a memory limit. A recovery that only lacks room now is abandoned, to be retried. */
  private void checkMemory() {
    checkedAtWallNanos = wallNanos();
    boolean isReplay = isCatchingUp();
    SandboxException reached = lease.resize(world.estimatedBytes(), isReplay).orElse(null);
    if (reached == null || world.isOver()) {
      return;
    }
    if (isReplay && reached.kind() == Kind.UNAVAILABLE) {
      throw reached;
    }
    limit = reached;
    String rest = isReplay ? "; the stored history continues to " + Words.clock(resumeNanos) : "";
    setup.status().setLimit(reached.getMessage() + rest);
    mark();
    setup.entity().tell(new SandboxProtocol.Limited(getContext().getSelf()));
  }

  /** Steps grow and shrink until a slice holds a few of them. */
  private void moveTowards(long nanos) {
    long began = wallNanos();
    for (long spent = 0; spent < SLICE_NANOS && world.nowNanos() < nanos && !world.isOver(); ) {
      world.advanceTo(Math.min(nanos, world.nowNanos() + stepNanos));
      long took = wallNanos() - began - spent;
      spent += took;
      if (took > SLICE_NANOS / 2) {
        stepNanos = Math.max(1, stepNanos / 2);
      } else if (took < SLICE_NANOS / 8) {
        stepNanos = Math.min(MemoryBudget.MAX_STEP_NANOS, stepNanos * 2);
      }
    }
    if (world.isOver()) {
      verifier.onEnd();
    }
    verifier.divergence().ifPresent(setup.status()::setDivergence);
    if (stands() || wallNanos() - checkedAtWallNanos >= MemoryBudget.CHECK_INTERVAL_NANOS) {
      checkMemory();
    }
  }

  private boolean stands() {
    return world.isOver()
        || limit != null
        || pacer.pace().stateAt(world.nowNanos()) == Pace.State.PAUSED;
  }

  /** A run that rushes leaps in the eyes of those outside. */
  private void tellSpeed() {
    boolean isSteady = !stands() && pacer.pace().state() == Pace.State.RUNNING;
    world.passesAt(isSteady ? pacer.pace().speed() : 0, clock.millis());
  }

  private void mark() {
    boolean stands = stands();
    long now = wallNanos();
    if (stands || now - newsAtWallNanos > NEWS_INTERVAL_NANOS) {
      newsAtWallNanos = now;
      world.publishEvents();
    }
    if (world.nowNanos() > markedNanos
        && (stands || now - markedAtWallNanos > MARK_INTERVAL_NANOS)) {
      markedNanos = world.nowNanos();
      markedAtWallNanos = now;
      setup
          .entity()
          .tell(
              new SandboxProtocol.Marked(getContext().getSelf(), markedNanos, verifier.toStore()));
      if (markedNanos > resumeNanos) {
        setup.status().setAdvancedAtMillis(clock.millis());
      }
      setup.onlooker().accept(world);
      tellSpeed();
    }
    if (stands) {
      lease.idle();
    }
  }

  private Behavior<Command> onStop() {
    close(new SandboxException(Kind.UNAVAILABLE, "the sandbox was unloaded; retry"));
    return this;
  }

  private void close(SandboxException reason) {
    waiting.forEach(each -> refuse(each.command(), reason));
    lease.close();
    world.close();
  }
}
