package dev.skew.serve.sandbox;

import static dev.skew.kernel.Checks.check;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.sandbox.MemoryGuard.Phase;
import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.world.fault.FaultSyntaxException;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link SandboxRun} advances. The run first replays its stored history at full
 * speed, and then follows its pace. Only one thread at a time may use this class.
 *
 * <p>Virtual time stands still while the run is held or at a memory limit. A command is executed
 * only during a hold, and therefore at exactly the time with which it was stored.
 */
final class PacedRun implements AutoCloseable {

  /** Receives what the sandbox must store. */
  interface Listener {

    /** The checkpoint is null if there is none to store. */
    void onProgress(SandboxRun run, @Nullable Checkpoint checkpoint);

    /** The run has paused at the end of a move. */
    void onMoveEnded(String id, ClockMove.Result result);

    void onLimitReached();
  }

  /**
   * The two readings of wall time.
   *
   * @param monotonicNanos for durations, which changes to the system clock must not affect
   */
  record WallClock(Clock date, LongSupplier monotonicNanos) {

    long nanos() {
      return monotonicNanos.getAsLong();
    }
  }

  /** When the run needs its next slice. */
  enum NextSlice {
    /** The run is behind its pace. */
    IMMEDIATELY,
    /** The run has caught up, and waits for wall time to pass. */
    AFTER_DELAY,
    /** Only a release or a new pace can make the run continue. */
    NONE
  }

  private final SandboxRun run;
  private final CheckpointVerifier verifier;
  private final SandboxState stored;
  private final SandboxStatus status;
  private final Listener listener;
  private final WallClock clock;
  private final Pacer pacer;
  private final Slicer slicer;
  private final MemoryGuard memory;
  private final ProgressThrottle throttle;

  /** The number of commands that are being stored. */
  private int holds;

  /** The move in progress, if any. */
  private @Nullable MoveWatch move;

  PacedRun(
      BuiltRun built,
      RunSetup setup,
      MemoryBudget.Lease lease,
      WallClock clock,
      Listener listener) {
    this.run = built.run();
    this.verifier = built.verifier();
    this.stored = setup.stored();
    this.status = setup.status();
    this.listener = listener;
    this.clock = clock;
    this.pacer = new Pacer(stored.pace(), stored.reachedNanos(), clock.nanos());
    this.slicer = new Slicer(clock.monotonicNanos());
    this.memory = new MemoryGuard(lease, clock.nanos());
    this.throttle = new ProgressThrottle(clock.nanos());
    this.move = stored.moves().inProgress().map(each -> new MoveWatch(each, run)).orElse(null);
  }

  /** Whether the run is still replaying its stored history. */
  boolean isRecovering() {
    return isBefore(stored.reachedNanos()) && memory.limit().isEmpty();
  }

  /** Replays one slice of the stored history. The pace counts from the end of the replay. */
  void recover() {
    check(isRecovering(), "the run has nothing to replay at %d ns", run.nowNanos());
    advanceToward(stored::reachedNanos);
    if (!isRecovering()) {
      run.rebaseClock(status.advancedAtMillis());
      pacer.set(pacer.pace(), run.nowNanos(), clock.nanos());
      recordSpeed();
    }
  }

  /** The reply to a request that cannot wait for the end of the replay. */
  SandboxException stillRecovering() {
    return new SandboxException(
        Kind.UNAVAILABLE,
        "%s and has replayed %s of %s; retry later"
            .formatted(
                SandboxException.RECOVERING,
                DisplayText.clock(run.nowNanos()),
                DisplayText.clock(stored.reachedNanos())));
  }

  /** Simulates one slice of the virtual time that is due at the current pace. */
  NextSlice advance() {
    check(!isRecovering(), "the replay is incomplete at %d ns", run.nowNanos());
    if (holds > 0 || memory.limit().isPresent()) {
      return NextSlice.NONE;
    }
    checkMove();
    if (run.isOver()) {
      return NextSlice.NONE;
    }
    long wallNanos = clock.nanos();
    boolean wasSkipping = isSkipping();
    advanceToward(() -> pacer.dueNanos(wallNanos));
    if (wasSkipping && !isSkipping()) {
      recordSpeed();
    }
    if (isBefore(pacer.dueNanos(wallNanos))) {
      if (pacer.resetIfLagging(run.nowNanos(), clock.nanos())) {
        recordSpeed();
      }
      return NextSlice.IMMEDIATELY;
    }
    return isPaused() ? NextSlice.NONE : NextSlice.AFTER_DELAY;
  }

  /** Fast-forwards until the move ends or the pace is changed. */
  void startMove(ClockMove started) {
    setPace(pacer.pace().fastForwardTo(started.untilNanos()));
    move = new MoveWatch(started, run);
  }

  /** Changes the pace. A run that is resumed at a memory limit is checked against it again. */
  void setPace(Pace pace) {
    move = null;
    pacer.set(pace, run.nowNanos(), clock.nanos());
    if (pace.state() != Pace.State.PAUSED) {
      memory.clearLimit();
      status.setLimit(null);
      checkMemory();
    }
    recordSpeed();
  }

  /** Applies a query between two slices. This counts as a use of a stopped run. */
  void query(Consumer<SandboxRun> query) {
    run.setPaused(isStopped());
    query.accept(run);
    if (isStopped()) {
      memory.allowUnloading();
    }
  }

  /** Why the run accepts no new command; empty if it accepts one. */
  Optional<SandboxException> commandRefusal() {
    if (memory.limit().isPresent()) {
      return memory.limit();
    }
    return run.isOver() || stored.score() != null ? Optional.of(runEnded()) : Optional.empty();
  }

  static SandboxException runEnded() {
    return new SandboxException(Kind.CONFLICT, "the run has ended; fork it to try other commands");
  }

  /** Stops virtual time until the matching {@link #release}, and returns that time. */
  long hold() {
    check(
        run.nowNanos() >= stored.reachedNanos(),
        "a command at %d ns would change the history that is stored up to %d ns",
        run.nowNanos(),
        stored.reachedNanos());
    holds++;
    return run.nowNanos();
  }

  /**
   * Executes a stored command during its hold, or schedules it if it is for a later time.
   *
   * @return empty if an earlier command at the same time has ended the run
   */
  Optional<CommandResult> execute(StoredCommand command) {
    check(holds > 0, "a command was executed without a hold at %d ns", run.nowNanos());
    if (run.isOver()) {
      return Optional.empty();
    }
    verifier.onCommand(command.command().atNanos());
    try {
      return Optional.of(run.commands().add(command));
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("a stored command is invalid", e);
    }
  }

  /** Removes a scheduled command during a hold. */
  void cancel(int index) {
    check(holds > 0, "a command was canceled without a hold at %d ns", run.nowNanos());
    verifier.onCommand(run.commands().cancel(index).atNanos());
  }

  void release() {
    check(holds > 0, "the run was released without a hold at %d ns", run.nowNanos());
    holds--;
  }

  /** Publishes new events and reports the time reached, if either is due. */
  void reportProgress() {
    boolean isStopped = isStopped();
    long wallNanos = clock.nanos();
    if (throttle.tryPublish(wallNanos, isStopped)) {
      run.publishEvents();
    }
    if (throttle.tryReport(run.nowNanos(), wallNanos, isStopped)) {
      if (run.nowNanos() > stored.reachedNanos()) {
        status.setAdvancedAtMillis(clock.date().millis());
      }
      listener.onProgress(run, verifier.toStore());
      recordSpeed();
    }
    if (isStopped) {
      memory.allowUnloading();
    }
  }

  @Override
  public void close() {
    memory.close();
    run.close();
  }

  /** The target changes if a move ends on the way. */
  private void advanceToward(LongSupplier targetNanos) {
    check(holds == 0, "the run advanced during %d holds", holds);
    slicer.runSlice(
        () -> isBefore(targetNanos.getAsLong()),
        stepNanos -> stepTo(Math.min(targetNanos.getAsLong(), run.nowNanos() + stepNanos)));
    if (run.isOver()) {
      verifier.onEnd();
    }
    verifier.divergence().ifPresent(status::setDivergence);
    if (isStopped() || memory.isCheckDue(clock.nanos())) {
      checkMemory();
    }
  }

  private void stepTo(long nanos) {
    if (move == null || isRecovering()) {
      run.advanceTo(nanos);
    } else {
      run.advanceTo(Math.min(nanos, move.nextCheckNanos()));
      checkMove();
    }
  }

  /** Pauses the run if its move ends at the current time. */
  private void checkMove() {
    MoveWatch watch = move;
    if (watch != null) {
      watch
          .check()
          .ifPresent(
              result -> {
                setPace(pacer.pace().paused());
                listener.onMoveEnded(watch.id(), result);
              });
    }
  }

  private void checkMemory() {
    Phase phase = phase();
    Optional<SandboxException> limit = memory.checkSize(run.estimatedBytes(), phase, clock.nanos());
    if (limit.isEmpty()) {
      return;
    }
    String warning = limit.get().getMessage();
    if (phase == Phase.RECOVERING) {
      warning += "; the stored history continues to " + DisplayText.clock(stored.reachedNanos());
    }
    status.setLimit(warning);
    reportProgress();
    listener.onLimitReached();
  }

  private Phase phase() {
    if (run.isOver()) {
      return Phase.ENDED;
    }
    return isRecovering() ? Phase.RECOVERING : Phase.LIVE;
  }

  /** A fast-forward or a skip is recorded as speed 0, so it keeps its length in wall time. */
  private void recordSpeed() {
    boolean isSteady = !isStopped() && !isSkipping() && pacer.pace().state() == Pace.State.RUNNING;
    run.recordSpeed(isSteady ? pacer.pace().speed() : 0, clock.date().millis());
  }

  private boolean isSkipping() {
    return isBefore(pacer.pace().skipToNanos());
  }

  /** Whether the run has neither reached a virtual time nor ended. */
  private boolean isBefore(long nanos) {
    return run.nowNanos() < nanos && !run.isOver();
  }

  private boolean isStopped() {
    return run.isOver() || memory.limit().isPresent() || isPaused();
  }

  private boolean isPaused() {
    return pacer.pace().stateAt(run.nowNanos()) == Pace.State.PAUSED;
  }
}
