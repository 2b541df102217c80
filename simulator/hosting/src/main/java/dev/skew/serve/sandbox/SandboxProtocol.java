package dev.skew.serve.sandbox;

import dev.skew.rehearse.drill.Remark;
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

/** The messages of a {@link SandboxEntity}. */
public final class SandboxProtocol {

  private SandboxProtocol() {}

  public sealed interface Command {

    /** Null for internal messages. */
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

  /** Creates the sandbox; rejected if it exists. */
  public record Create(
      SandboxDefinition plan,
      Pace pace,
      InheritedHistory past,
      AlertHandling handling,
      ActorRef<StatusReply<SandboxDefinition>> replyTo)
      implements RemoteCommand {}

  /** Requests the URL of the hosting server, which is empty for a standalone server. */
  public record Locate(ActorRef<StatusReply<String>> replyTo) implements Lookup, RemoteCommand {}

  /** A local command that was sent after the sandbox had moved. */
  record Misrouted(ActorRef<StatusReply<Object>> replyTo) implements Command {}

  /** Stops the entity so that it can restart on another server. */
  public enum Move implements Command {
    MOVE
  }

  /** A change of the commands, for which the run is held at its current time. */
  sealed interface CommandChange extends Command {
    @Override
    ActorRef<? extends StatusReply<?>> replyTo();
  }

  /**
   * Executes a fault command or operator action.
   *
   * @param id the idempotency key, unique in the sandbox
   * @param byTrainer whether its faults count as hidden faults of the drill
   * @param isOnCall whether the caller has the on-call role, whose commands are limited
   * @param by the person who issues it; empty if unknown
   * @param typed the shell line of a trainee that issues it; otherwise empty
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

    /** A command for the current time. */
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
   * Withdraws a scheduled command. The reply is false if it is unknown or its time has come, and
   * true also for a repetition.
   */
  public record Cancel(String id, ActorRef<StatusReply<Boolean>> replyTo)
      implements CommandChange {}

  /**
   * Starts a {@link ClockMove}, or joins the one that it repeats. The reply comes when that has
   * ended.
   *
   * @param nowNanos the current virtual time
   */
  public record MoveClock(
      @Nullable String id,
      ClockMove.Goal goal,
      long nowNanos,
      ActorRef<StatusReply<ClockMove>> replyTo)
      implements Command {}

  public record SetPace(UnaryOperator<Pace> change, ActorRef<StatusReply<Pace>> replyTo)
      implements Command {}

  /** Applies a read-only function to the run between two steps. */
  public record Query<T>(Function<SandboxRun, T> function, ActorRef<StatusReply<T>> replyTo)
      implements Command {

    RunProtocol.Command forRunActor() {
      return new RunProtocol.Query<>(function, replyTo);
    }
  }

  public record Describe(ActorRef<StatusReply<Description>> replyTo) implements Lookup {}

  /**
   * The state of a sandbox that is available without loading its run.
   *
   * @param actions the responders' commands, in time order
   * @param canceled the commands that were canceled before their time
   * @param score the final score as JSON; null until it is stored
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

  public record Silence(
      ResponderActivity.StoredSilence silence, ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /** Ends a silence early. */
  public record ExpireSilence(
      String id, long atNanos, ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /** Acknowledges an alert; the first acknowledgment wins. */
  public record Acknowledge(
      String fingerprint,
      ResponderActivity.Acknowledgement acknowledgement,
      ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  public record AddClaimOrHint(ClaimOrHint entry, ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  public record AddRemark(Remark remark, ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /** Stores a command line for the debrief. */
  public record RecordLine(
      ResponderActivity.Line line, ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  /** Stores what is new in a shell session and among the runbook conditions that lines have met. */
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
   * @param before the state from which it was derived; it is rejected if that is out of date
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
   * @param knownWithdrawals how many withdrawals there had been when the caller was authorized
   */
  public record ChangeRoom(
      RoomChange change,
      boolean byTrainer,
      int knownWithdrawals,
      ActorRef<StatusReply<ResponderActivity>> replyTo)
      implements Command {}

  public record Delete(ActorRef<StatusReply<String>> replyTo) implements RemoteCommand {}

  public record Inspect(ActorRef<StatusReply<Summary>> replyTo)
      implements Lookup, RemoteCommand, NotInfluenceReceiveTimeout {}

  /**
   * What any server can learn about a sandbox.
   *
   * @param problem why it cannot be opened; empty if it can
   * @param training null unless it is a drill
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

    /** The result of giving up. Empty if it has a score, or counts toward nobody's progress. */
    public Optional<Attempt> abandonment(String id) {
      return Optional.ofNullable(training)
          .filter(it -> !isScored && !it.trainee().isEmpty())
          .map(it -> Attempt.abandoned(id, it.trainee(), it.course(), it.drill(), seed));
    }
  }

  /** Who takes which lesson in a sandbox. The trainee may be empty. */
  public record LessonSummary(String course, String name, String trainee, boolean isFinished) {}

  /** Asks whether the run has ended, which loads it. */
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
   * @param entryCount the number of claims and hints that the score covers; it is rejected if there
   *     are more
   */
  public record Finish(String score, int entryCount, ActorRef<StatusReply<String>> replyTo)
      implements Command {}

  /** The run is paused at this time until a command is stored. */
  record Held(ActorRef<RunProtocol.Command> runActor, CommandChange change, long atNanos)
      implements Command {}

  /** The run has paused at the end of a move. */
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
