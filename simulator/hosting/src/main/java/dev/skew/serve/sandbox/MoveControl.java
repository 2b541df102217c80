package dev.skew.serve.sandbox;

import dev.skew.kernel.text.JsonNumbers;
import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.serve.sandbox.SandboxProtocol.MoveClock;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/**
 * Starts and ends the {@linkplain ClockMove moves} of a sandbox's clock. Both are stored before
 * anyone learns of them, so a move continues after a restart, and a repeated request joins it.
 */
record MoveControl(
    RunLoader loader, SandboxEffects effects, MoveWaiters waiters, ActorSystem<?> system) {

  Effect<SandboxEvent, SandboxState> onMoveClock(SandboxState state, MoveClock request) {
    return effects.withRun(
        state,
        request.replyTo(),
        run ->
            repeatedBy(request, state.moves())
                .map(earlier -> join(state, earlier, request))
                .orElseGet(() -> start(request, run)));
  }

  /** Without an ID, a repetition can only be recognized while its move is in progress. */
  private static Optional<ClockMove> repeatedBy(MoveClock request, ClockMoves moves) {
    String id = request.id();
    return id == null
        ? moves.inProgress().filter(move -> move.goal().equals(request.goal()))
        : moves.find(id);
  }

  private Effect<SandboxEvent, SandboxState> join(
      SandboxState state, ClockMove earlier, MoveClock request) {
    if (!earlier.goal().equals(request.goal())) {
      return effects.reject(
          request.replyTo(),
          Kind.CONFLICT,
          "a different clock request already has the id " + earlier.id());
    }
    waiters.add(earlier.id(), request.replyTo());
    waiters.settle(state);
    return effects.none();
  }

  private Effect<SandboxEvent, SandboxState> start(
      MoveClock request, ActorRef<RunProtocol.Command> run) {
    String id = Objects.requireNonNullElseGet(request.id(), () -> UUID.randomUUID().toString());
    ClockMove move = new ClockMove(id, request.goal(), request.nowNanos(), null);
    if (move.untilNanos() < move.fromNanos()) {
      return effects.reject(
          request.replyTo(),
          Kind.MALFORMED,
          "until must not be before the current time (%s s), got %s s"
              .formatted(
                  JsonNumbers.seconds(move.fromNanos()), JsonNumbers.seconds(move.untilNanos())));
    }
    SandboxException refusal = StorageLimits.refusal(move);
    if (refusal != null) {
      return effects.reject(request.replyTo(), refusal);
    }
    return effects
        .store(new SandboxEvent.MoveStarted(move), request.replyTo())
        .thenRun(
            () -> {
              waiters.add(id, request.replyTo());
              run.tell(new RunProtocol.StartMove(move));
            });
  }

  /** A move that was interrupted in the meantime keeps that result. */
  Effect<SandboxEvent, SandboxState> onArrived(
      SandboxState state, SandboxProtocol.Arrived arrived) {
    boolean isCurrent =
        loader.isCurrent(arrived.runActor())
            && state
                .moves()
                .inProgress()
                .filter(move -> move.id().equals(arrived.moveId()))
                .isPresent();
    return isCurrent
        ? effects.store(new SandboxEvent.MoveEnded(arrived.result()), system.ignoreRef())
        : effects.none();
  }
}
