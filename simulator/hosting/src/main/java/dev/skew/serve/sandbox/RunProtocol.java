package dev.skew.serve.sandbox;

import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/** The messages of a {@link SandboxRunActor}. They never leave the server. */
final class RunProtocol {

  private RunProtocol() {}

  sealed interface Command {

    /** Null if no reply is expected. */
    default @Nullable ActorRef<? extends StatusReply<?>> replyTo() {
      return null;
    }

    /** Replies with an error, if a reply is expected. */
    default void reject(SandboxException reason) {
      ActorRef<? extends StatusReply<?>> caller = replyTo();
      if (caller != null) {
        reason.sendTo(caller);
      }
    }
  }

  /** Pauses the run until a command is executed or dropped, and reports the current time. */
  record Hold(SandboxProtocol.CommandChange change) implements Command {
    @Override
    public ActorRef<? extends StatusReply<?>> replyTo() {
      return change.replyTo();
    }
  }

  /** Executes or schedules a stored command, and ends a {@link Hold}. */
  record Execute(StoredCommand command, ActorRef<StatusReply<CommandResult>> replyTo)
      implements Command {}

  /** Removes a scheduled command, and ends a {@link Hold}. */
  record Cancel(int index) implements Command {}

  /** Ends a {@link Hold} without executing a command. */
  enum Release implements Command {
    RELEASE
  }

  record SetPace(Pace pace) implements Command {}

  record StartMove(ClockMove move) implements Command {}

  /** A query, which is deferred until recovery is complete. */
  record Query<T>(Function<SandboxRun, T> function, ActorRef<StatusReply<T>> replyTo)
      implements Command {

    void reply(SandboxRun run) {
      try {
        replyTo.tell(StatusReply.success(function.apply(run)));
      } catch (RuntimeException | StackOverflowError failure) {
        // A failed query must not stop the sandbox.
        replyTo.tell(StatusReply.error(failure));
      }
    }
  }

  enum Stop implements Command {
    STOP
  }

  /** Makes the actor simulate one slice. Only the actor itself sends it. */
  enum Advance implements Command {
    ADVANCE
  }

  /** A {@link HistoryPreparation} has built the run. */
  record Prepared(BuiltRun built) implements Command {}

  /** A {@link HistoryPreparation} has failed. */
  record PreparationFailed(Throwable cause) implements Command {}

  /** Makes a {@link HistoryPreparation} answer the requests that have waited too long. */
  enum Overdue implements Command {
    OVERDUE
  }

  /**
   * A request that waits for recovery: first for the {@link HistoryPreparation}, and then for the
   * replay. One deadline covers both.
   *
   * @param sinceWallNanos the value of {@link System#nanoTime} when the request arrived
   */
  record Waiting(Command command, long sinceWallNanos) implements Command {

    /** Less than a caller waits for a reply. */
    private static final long MAX_WAIT_NANOS = 15_000_000_000L;

    static Waiting of(Command command) {
      return command instanceof Waiting earlier ? earlier : new Waiting(command, System.nanoTime());
    }

    boolean isOverdue() {
      return System.nanoTime() - sinceWallNanos > MAX_WAIT_NANOS;
    }

    @Override
    public @Nullable ActorRef<? extends StatusReply<?>> replyTo() {
      return command.replyTo();
    }
  }
}
