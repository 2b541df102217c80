package dev.skew.serve.sandbox;

import dev.skew.rehearse.scenario.GeneratedIds;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.journal.Stored;
import dev.skew.training.lesson.LessonState;
import dev.skew.training.room.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a sandbox.
 *
 * @param plan null before creation and after deletion
 * @param commands in time order; scheduled and inherited ones may lie in the future
 * @param canceled the commands that were canceled before their time, whose IDs stay in use
 * @param reachedNanos the latest stored virtual time
 * @param checkpoints used to verify a recovery
 * @param score the final score as JSON; null until the run has ended
 * @param damage why the journal could not be read; null if it could
 */
record SandboxState(
    @Nullable SandboxDefinition plan,
    Pace pace,
    ClockMoves moves,
    List<StoredCommand> commands,
    List<StoredCommand> canceled,
    long reachedNanos,
    ResponderActivity handling,
    List<Checkpoint> checkpoints,
    @Nullable String score,
    @Nullable String damage)
    implements Stored {

  static final SandboxState NONE =
      new SandboxState(
          null,
          Pace.running(1),
          ClockMoves.NONE,
          List.of(),
          List.of(),
          0,
          ResponderActivity.NONE,
          List.of(),
          null,
          null);

  static final String INHERITED_ID_PREFIX = GeneratedIds.INHERITED;

  /**
   * Snapshots of the first release have no checkpoints, and those before journal 7 no moves or
   * canceled commands.
   */
  SandboxState {
    moves = moves == null ? ClockMoves.NONE : moves;
    canceled = canceled == null ? List.of() : canceled;
    checkpoints = checkpoints == null ? List.of() : checkpoints;
  }

  boolean exists() {
    return plan != null || damage != null;
  }

  /** Whether virtual time passes without any request. */
  boolean advances() {
    boolean isRunning = score == null && pace.stateAt(reachedNanos) != Pace.State.PAUSED;
    return plan != null && (isRunning || moves.inProgress().isPresent());
  }

  SandboxState with(SandboxEvent event) {
    if (event instanceof SandboxEvent.Created created) {
      return of(created);
    }
    if (event instanceof SandboxEvent.Replaced replaced) {
      return replaced.state();
    }
    if (event instanceof SandboxEvent.CommandGiven given) {
      return withCommand(given).reaching(given.atNanos());
    }
    if (event instanceof SandboxEvent.CommandScheduled scheduled) {
      return withCommand(scheduled.command());
    }
    if (event instanceof SandboxEvent.CommandCanceled cancellation) {
      return withCanceled(cancellation.id());
    }
    if (event instanceof SandboxEvent.PaceSet set) {
      return withClock(set.pace(), moves.interruptedAt(reachedNanos));
    }
    if (event instanceof SandboxEvent.MoveStarted started) {
      ClockMove move = started.move();
      return withClock(
              pace.fastForwardTo(move.untilNanos()),
              moves.interruptedAt(move.fromNanos()).with(move))
          .reaching(move.fromNanos());
    }
    if (event instanceof SandboxEvent.MoveEnded ended) {
      return withClock(pace.paused(), moves.endedWith(ended.result()))
          .reaching(ended.result().atNanos());
    }
    if (event instanceof SandboxEvent.Reached reached) {
      return withProgress(reached.atNanos(), Checkpoints.with(checkpoints, reached.checkpoint()));
    }
    if (event instanceof SandboxEvent.Finished finished) {
      return withEnd(finished.score(), damage);
    }
    if (event instanceof SandboxEvent.Unreadable entry) {
      return withEnd(score, entry.reason());
    }
    return event instanceof SandboxEvent.Deleted ? NONE : withActivity(event);
  }

  private static SandboxState of(SandboxEvent.Created created) {
    List<TimedCommand> past = created.past().commands();
    return new SandboxState(
        created.plan(),
        created.pace(),
        ClockMoves.NONE,
        IntStream.range(0, past.size())
            .mapToObj(
                index -> new StoredCommand(INHERITED_ID_PREFIX + index, past.get(index), false, ""))
            .toList(),
        List.of(),
        created.past().reachedNanos(),
        ResponderActivity.NONE,
        created.past().checkpoints(),
        null,
        null);
  }

  private SandboxState withActivity(SandboxEvent event) {
    if (event instanceof SandboxEvent.Silenced silenced) {
      return with(handling.with(silenced.silence()));
    }
    if (event instanceof SandboxEvent.SilenceEnded ended) {
      return with(handling.withSilenceEnded(ended.id(), ended.atNanos()));
    }
    if (event instanceof SandboxEvent.Acknowledged acknowledged) {
      return with(handling.with(acknowledged.fingerprint(), acknowledged.acknowledgement()));
    }
    if (event instanceof SandboxEvent.Said said) {
      return with(handling.with(said.saying())).reaching(said.saying().atNanos());
    }
    if (event instanceof SandboxEvent.Remarked remarked) {
      return with(handling.with(remarked.remark())).reaching(remarked.remark().atNanos());
    }
    if (event instanceof SandboxEvent.Ticked ticked) {
      return with(handling.with(ticked.tick()));
    }
    if (event instanceof SandboxEvent.LineEntered typed) {
      return with(handling.with(typed.line()));
    }
    if (event instanceof SandboxEvent.ShellChanged changed) {
      return with(handling.with(handling.shells().with(changed))).reaching(changed.atNanos());
    }
    if (event instanceof SandboxEvent.LessonChanged changed) {
      return with(handling.with(changed.state())).reaching(changed.atNanos());
    }
    if (event instanceof SandboxEvent.RoomChanged changed) {
      Message message = changed.message();
      return with(handling.with(handling.team().with(changed)))
          .reaching(message == null ? 0 : message.atNanos());
    }
    if (event instanceof SandboxEvent.LessonRewound rewound) {
      return rewoundTo(rewound.state());
    }
    throw new IllegalArgumentException("unhandled event " + event);
  }

  /** A recovery runs at least to this time, so that nothing that is stored lies in the future. */
  private SandboxState reaching(long atNanos) {
    return with(new SandboxEvent.Reached(Math.max(reachedNanos, atNanos), null));
  }

  /** A checkpoint at the start itself may include the effect of a discarded command. */
  private SandboxState rewoundTo(LessonState lesson) {
    LessonState.Start start = lesson.start();
    return new SandboxState(
        plan,
        pace.paused(),
        moves.interruptedAt(reachedNanos),
        List.copyOf(commands.subList(0, start.commands())),
        List.of(),
        start.atNanos(),
        ResponderActivity.NONE.with(lesson),
        Checkpoints.until(checkpoints, start.atNanos() - 1),
        null,
        damage);
  }

  /** The index of a command, or -1 if the ID is unknown. */
  int indexOf(String id) {
    return commands.stream().map(StoredCommand::id).toList().indexOf(id);
  }

  /** The command that has an ID, even if it was canceled or inherited. */
  Optional<StoredCommand> commandWith(String id) {
    List<StoredCommand> all = Stream.concat(commands.stream(), canceled.stream()).toList();
    return all.stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .or(() -> all.stream().filter(each -> each.listedId().equals(id)).findFirst());
  }

  /** The indexes of the trainer's commands. */
  List<Integer> injections() {
    return IntStream.range(0, commands.size())
        .filter(index -> commands.get(index).byTrainer())
        .boxed()
        .toList();
  }

  /**
   * The responders' commands. Inherited commands are excluded, because they may be the trainer's.
   */
  List<TimedCommand> responderCommands() {
    return commands.stream()
        .filter(SandboxState::isByResponder)
        .map(StoredCommand::command)
        .toList();
  }

  static boolean isByResponder(StoredCommand given) {
    return !given.byTrainer() && !given.id().startsWith(INHERITED_ID_PREFIX);
  }

  private SandboxState with(ResponderActivity activity) {
    return new SandboxState(
        plan, pace, moves, commands, canceled, reachedNanos, activity, checkpoints, score, damage);
  }

  /** Inserts a command after all commands up to its time, and before future ones. */
  private SandboxState withCommand(SandboxEvent.CommandGiven given) {
    List<StoredCommand> all = new ArrayList<>(commands);
    all.add(countUntil(given.atNanos()), given.toCommand());
    return withCommands(all, canceled, given.atNanos());
  }

  /** The author is not kept, so a canceled command holds no personal data. */
  private SandboxState withCanceled(String id) {
    List<StoredCommand> all = new ArrayList<>(commands);
    StoredCommand removed = all.remove(indexOf(id));
    List<StoredCommand> allCanceled = new ArrayList<>(canceled);
    allCanceled.add(new StoredCommand(id, removed.command(), removed.byTrainer(), ""));
    return withCommands(all, allCanceled, removed.command().atNanos());
  }

  private SandboxState withCommands(
      List<StoredCommand> all, List<StoredCommand> allCanceled, long changedNanos) {
    return new SandboxState(
        plan,
        pace,
        moves,
        List.copyOf(all),
        List.copyOf(allCanceled),
        reachedNanos,
        handling,
        Checkpoints.until(checkpoints, changedNanos),
        score,
        damage);
  }

  private SandboxState withClock(Pace newPace, ClockMoves newMoves) {
    return new SandboxState(
        plan,
        newPace,
        newMoves,
        commands,
        canceled,
        reachedNanos,
        handling,
        checkpoints,
        score,
        damage);
  }

  private SandboxState withProgress(long atNanos, List<Checkpoint> newCheckpoints) {
    return new SandboxState(
        plan, pace, moves, commands, canceled, atNanos, handling, newCheckpoints, score, damage);
  }

  private SandboxState withEnd(@Nullable String newScore, @Nullable String newDamage) {
    return new SandboxState(
        plan,
        pace,
        moves,
        commands,
        canceled,
        reachedNanos,
        handling,
        checkpoints,
        newScore,
        newDamage);
  }

  private int countUntil(long nanos) {
    return (int) commands.stream().filter(each -> each.command().atNanos() <= nanos).count();
  }
}
