package dev.skew.serve.sandbox;

import dev.skew.rehearse.runbook.Tick;
import dev.skew.rehearse.runbook.TypedText;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.training.lesson.LessonState;
import dev.skew.training.progress.Attempt;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.NotInfluenceReceiveTimeout;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a {@link SandboxEntity}, which owns the journal of one sandbox.
 *
 * <p>The public messages are requests. Each gets one {@link StatusReply}, whose error says why it
 * was rejected. A request that records what responders do is answered with all their activity so
 * far. The other messages are internal; most come from the actor that executes the run. They name
 * that actor, so that the entity can ignore a run that it has since unloaded.
 */
public final class SandboxProtocol {

  private SandboxProtocol() {}

  /** Any message to the entity. */
  public sealed interface Command {

    /** The recipient of the reply; null for a message that gets none. */
    default @Nullable ActorRef<? extends StatusReply<?>> replyTo() {
      return null;
    }
  }

  /** A command that any server may send; all others must come from the hosting server. */
  public sealed interface RemoteCommand extends Command, PeerMessage {}

  /** A request that is answered from the stored state, without loading the run. */
  sealed interface Lookup extends Command {
    @Override
    ActorRef<? extends StatusReply<?>> replyTo();
  }

  /**
   * Creates the sandbox, and is rejected if it exists.
   *
   * @param past the commands that it inherits from a fork or a recording
   * @param handling the acknowledgments and silences with which it starts
   */
  public record Create(
      SandboxDefinition plan,
      Pace pace,
      InheritedHistory past,
      AlertHandling handling,
      ActorRef<StatusReply<SandboxDefinition>> replyTo)
      implements RemoteCommand {}

  /** Requests the URL of the hosting server, which is empty for a standalone server. */
  public record Locate(ActorRef<StatusReply<String>> replyTo) implements Lookup, RemoteCommand {}

  /** Replaces a request that only the hosting server may send, after the sandbox has moved away. */
  record Misrouted(ActorRef<StatusReply<Object>> replyTo) implements Command {}

  /** Stops the entity so that it can restart on another server. */
  public enum Move implements Command {
    MOVE
  }

  /**
   * A request to add or remove a command of the run. The run pauses until the change is stored, so
   * that a replay sees it at the same virtual time.
   */
  sealed interface CommandChange extends Command {
    @Override
    ActorRef<? extends StatusReply<?>> replyTo();
  }

  /**
   * Executes a fault command or operator action.
   *
   * @param id the idempotency key, unique in the sandbox
   * @param byTrainer whether the trainer injects it, which makes it a hidden fault of the drill. A
   *     trainer can also issue a command as a responder would.
   * @param isOnCall whether the caller has the on-call role, whose commands are limited
   * @param by the person who issues it; empty if unknown
   * @param typed the shell line that a trainee typed to issue it; empty for other commands
   * @param atNanos when to execute it; empty for the current time
   */
  public record Execute(
      String id,
      String line,
      boolean byTrainer,
      boolean isOnCall,
      String by,
      String typed,
      OptionalLong atNanos,
      ActorRef<StatusReply<CommandResult>> replyTo)
      implements CommandChange {

    /** Creates a command for the current time that was not typed in a shell. */
    public Execute(
        String id,
        String line,
        boolean byTrainer,
        boolean isOnCall,
        String by,
        ActorRef<StatusReply<CommandResult>> replyTo) {
      this(id, line, byTrainer, isOnCall, by, "", OptionalLong.empty(), replyTo);
    }
  }

  /**
   * Withdraws a scheduled command. The reply is true if the command is now canceled, even by an
   * earlier request, and false if it is unknown or its time has come.
   */
  public record Cancel(String id, ActorRef<StatusReply<Boolean>> replyTo)
      implements CommandChange {}

  /**
   * Starts a {@link ClockMove}, and is answered when the move has ended. A repeated request waits
   * for the move that the first one started.
   *
   * @param nowNanos the current virtual time
   */
  public record MoveClock(
      @Nullable String id,
      ClockMove.Goal goal,
      long nowNanos,
      ActorRef<StatusReply<ClockMove>> replyTo)
      implements Command {}

  /** Changes how fast the run advances. The reply is the new pace. */
  public record SetPace(UnaryOperator<Pace> change, ActorRef<StatusReply<Pace>> replyTo)
      implements Command {}

  /** Applies a read-only function to the run between two steps. */
  public record Query<T>(Function<SandboxRun, T> function, ActorRef<StatusReply<T>> replyTo)
      implements Command {

    RunProtocol.Command forRunActor() {
      return new RunProtocol.Query<>(function, replyTo);
    }
  }

  /** Requests the stored state of the sandbox. */
  public record Describe(ActorRef<StatusReply<Description>> replyTo) implements Lookup {}

  /**
   * The state of a sandbox that is available without loading its run.
   *
   * @param actions the responders' commands, in time order
   * @param canceled the commands that were canceled before their time
   * @param score the final score as JSON; null until it is stored
   * @param rejectedAlerts a message for each alert that an external recipient has refused
   */
  public record Description(
      SandboxDefinition plan,
      Pace pace,
      ResponderActivity activity,
      List<TimedCommand> actions,
      List<StoredCommand> commands,
      List<StoredCommand> canceled,
      List<Checkpoint> checkpoints,
      @Nullable String score,
      SandboxStatus status,
      List<String> rejectedAlerts) {}

  public record AddActivity(
      SandboxEvent.Activity event, ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /** Stores a responder's claim or request for a hint. It is rejected once the score is final. */
  public record AddClaimOrHint(ClaimOrHint entry, ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /**
   * Stores what has changed in a shell session.
   *
   * @param typed the texts of the runbook conditions that its lines have met
   */
  public record SaveShell(
      long atNanos,
      StoredShells.@Nullable Session session,
      List<TypedText> typed,
      ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /** Completes a runbook step manually. */
  public record TickStep(Tick tick, ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /**
   * Stores a learner's new place in a lesson, and rewinds the run if the learner went back.
   *
   * @param before the state from which {@code after} was derived. The request is rejected if that
   *     is no longer the stored state.
   */
  public record ChangeLesson(
      LessonState before,
      LessonState after,
      long atNanos,
      ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /**
   * Stores a message of the incident channel, or a change to its tokens.
   *
   * @param knownWithdrawals how many links the trainer had withdrawn when the caller was
   *     authorized. A later withdrawal can invalidate the request.
   */
  public record ChangeRoom(
      SandboxEvent.RoomChanged change,
      boolean byTrainer,
      int knownWithdrawals,
      ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /** Deletes the sandbox. The reply is its ID. */
  public record Delete(ActorRef<StatusReply<String>> replyTo) implements RemoteCommand {}

  /** Requests a {@link Summary}. It does not count as use, and so keeps no run in memory. */
  public record Inspect(ActorRef<StatusReply<Summary>> replyTo)
      implements Lookup, RemoteCommand, NotInfluenceReceiveTimeout {}

  /**
   * What any server can learn about a sandbox.
   *
   * @param problem why the sandbox cannot be opened; empty if it can
   * @param training the settings of the drill; null if the sandbox is not a drill
   * @param lesson the lesson in progress or finished; null if the sandbox is not a lesson
   */
  public record Summary(
      String problem,
      boolean isScored,
      long seed,
      @Nullable AttemptSettings training,
      @Nullable LessonSummary lesson,
      List<String> participants)
      implements PeerMessage {

    /** Whether it is a lesson that this person takes. */
    public boolean isLessonOf(String person) {
      return lesson != null && !person.isEmpty() && lesson.trainee().equals(person);
    }

    /**
     * The attempt to record if the trainee gives up. It is empty if the drill has a score or no
     * trainee.
     */
    public Optional<Attempt> abandonment(String id) {
      return Optional.ofNullable(training)
          .filter(it -> !isScored && !it.trainee().isEmpty())
          .map(it -> Attempt.abandoned(id, it.trainee(), it.course(), it.drill(), seed));
    }
  }

  /** A lesson and the person who takes it. The trainee is empty if unknown. */
  public record LessonSummary(String course, String name, String trainee, boolean isFinished) {}

  /** Asks whether the run has ended. This loads the run if necessary. */
  public record IsOver(ActorRef<StatusReply<Boolean>> replyTo) implements RemoteCommand {}

  /** Requests what is stored about a person, as JSON. The reply is empty if there is nothing. */
  public record ExportPerson(String name, ActorRef<StatusReply<String>> replyTo)
      implements Lookup, RemoteCommand {}

  /** Removes a person's name from all records. The reply is whether any record had it. */
  public record ForgetPerson(String name, ActorRef<StatusReply<Boolean>> replyTo)
      implements RemoteCommand {}

  /**
   * Stores the final score, unless there is one. The reply is the stored score.
   *
   * @param entryCount the number of claims and hints that the score covers; the request is rejected
   *     if more have been stored
   */
  public record Finish(String score, int entryCount, ActorRef<StatusReply<String>> replyTo)
      implements Command {}

  /** The run has paused for a {@link CommandChange}, and waits until that is stored. */
  record Held(ActorRef<RunProtocol.Command> runActor, CommandChange change, long atNanos)
      implements Command {}

  /** The run has paused at the end of a {@link ClockMove}. */
  record Arrived(ActorRef<RunProtocol.Command> runActor, String moveId, ClockMove.Result result)
      implements Command {}

  /** The run has advanced. */
  record Progress(
      ActorRef<RunProtocol.Command> runActor, long atNanos, @Nullable Checkpoint checkpoint)
      implements Command {}

  /** The run has stopped at a memory limit. */
  record LimitReached(ActorRef<RunProtocol.Command> runActor) implements Command {}

  /** The run cannot continue, and rejects requests until it is stopped. */
  record Failed(ActorRef<RunProtocol.Command> runActor, SandboxException reason)
      implements Command {}

  /** The sandbox has not been used for a while, or its memory is needed. */
  enum Idle implements Command {
    IDLE
  }
}
