package dev.skew.serve.sandbox;

import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.runbook.Tick;
import dev.skew.rehearse.runbook.TypedText;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.journal.Stored;
import dev.skew.training.lesson.LessonState;
import dev.skew.training.room.Message;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The journal events of a sandbox, which determine its history and its pace. */
public sealed interface SandboxEvent extends Stored {

  /** An event that a caller can store as it is, because only the storage limits apply to it. */
  sealed interface Activity extends SandboxEvent {}

  /**
   * The sandbox was created.
   *
   * @param past the history inherited from another run
   */
  record Created(SandboxDefinition plan, Pace pace, InheritedHistory past)
      implements SandboxEvent {}

  /**
   * A command was issued.
   *
   * @param id the idempotency key, unique in the sandbox
   * @param byTrainer whether the trainer issued it, as opposed to a responder
   * @param by the person who issued it; null or empty if unknown
   * @param typed see {@link StoredCommand}; may be null
   */
  record CommandGiven(
      String id,
      long atNanos,
      String line,
      boolean byTrainer,
      @Nullable String by,
      @Nullable String typed)
      implements SandboxEvent {

    StoredCommand toCommand() {
      return new StoredCommand(
          id,
          new TimedCommand(atNanos, line),
          byTrainer,
          Objects.requireNonNullElse(by, ""),
          Objects.requireNonNullElse(typed, ""));
    }
  }

  /** A command was issued for a later time. */
  record CommandScheduled(CommandGiven command) implements SandboxEvent {}

  /** A scheduled command was withdrawn before its time. */
  record CommandCanceled(String id) implements SandboxEvent {}

  /** A client has started to advance the clock, and waits for the result. */
  record MoveStarted(ClockMove move) implements SandboxEvent {}

  /** The move in progress has ended, and the run is paused. */
  record MoveEnded(ClockMove.Result result) implements SandboxEvent {}

  record PaceSet(Pace pace) implements SandboxEvent {}

  /** The run reached this virtual time. */
  record Reached(long atNanos, @Nullable Checkpoint checkpoint) implements SandboxEvent {}

  /** The run ended with this score, in the JSON of the HTTP API. */
  record Finished(String score) implements SandboxEvent {}

  /** Replaces an entry that could not be decoded. It is never stored. */
  record Unreadable(String reason) implements SandboxEvent {}

  record Silenced(ResponderActivity.StoredSilence silence) implements Activity {}

  /** A silence was ended early. */
  record SilenceEnded(String id, long atNanos) implements Activity {}

  /** An alert was acknowledged; the first acknowledgment wins. */
  record Acknowledged(String fingerprint, ResponderActivity.Acknowledgement acknowledgement)
      implements Activity {}

  /** A responder submitted a claim or requested a hint. */
  record Said(ClaimOrHint saying) implements SandboxEvent {}

  record Remarked(Remark remark) implements Activity {}

  /** A responder completed a runbook step manually. */
  record Ticked(Tick tick) implements SandboxEvent {}

  /** A responder typed a command line in a drill. */
  record LineEntered(ResponderActivity.Line line) implements Activity {}

  /**
   * A shell line changed its session or met conditions of runbooks.
   *
   * @param atNanos a recovery runs at least to this time, so that no file or tick is from the
   *     future
   */
  record ShellChanged(long atNanos, StoredShells.@Nullable Change change, List<TypedText> typed)
      implements SandboxEvent {}

  /**
   * A learner made progress in a lesson.
   *
   * @param atNanos a recovery runs at least to this time, so that no step starts in the future
   */
  record LessonChanged(long atNanos, LessonState state) implements SandboxEvent {}

  /** A learner went back, which discards everything since the start of that step. */
  record LessonRewound(LessonState state) implements SandboxEvent {}

  /**
   * A message was posted, or tokens were issued or withdrawn.
   *
   * @param withdrawn the participant whose earlier tokens end; empty for the invitations
   */
  record RoomChanged(
      @Nullable Message message, StoredRoom.@Nullable Pass pass, @Nullable String withdrawn)
      implements SandboxEvent {

    public static RoomChanged issue(StoredRoom.Pass pass) {
      return new RoomChanged(null, pass, null);
    }

    public static RoomChanged replaceWith(StoredRoom.Pass pass) {
      return new RoomChanged(null, pass, pass.person());
    }

    public static RoomChanged withdraw(String person) {
      return new RoomChanged(null, null, person);
    }
  }

  /** The whole state was stored again, without the data of a person. */
  record Replaced(SandboxState state) implements SandboxEvent {}

  record Deleted() implements SandboxEvent {}
}
