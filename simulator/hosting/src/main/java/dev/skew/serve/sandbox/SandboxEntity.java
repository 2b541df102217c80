package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.serve.sandbox.SandboxProtocol.AddActivity;
import dev.skew.serve.sandbox.SandboxProtocol.AddClaimOrHint;
import dev.skew.serve.sandbox.SandboxProtocol.Command;
import dev.skew.serve.sandbox.SandboxProtocol.Create;
import dev.skew.serve.sandbox.SandboxProtocol.Delete;
import dev.skew.serve.sandbox.SandboxProtocol.Execute;
import dev.skew.serve.sandbox.SandboxProtocol.Failed;
import dev.skew.serve.sandbox.SandboxProtocol.Finish;
import dev.skew.serve.sandbox.SandboxProtocol.ForgetPerson;
import dev.skew.serve.sandbox.SandboxProtocol.Held;
import dev.skew.serve.sandbox.SandboxProtocol.Idle;
import dev.skew.serve.sandbox.SandboxProtocol.IsOver;
import dev.skew.serve.sandbox.SandboxProtocol.LimitReached;
import dev.skew.serve.sandbox.SandboxProtocol.Locate;
import dev.skew.serve.sandbox.SandboxProtocol.Lookup;
import dev.skew.serve.sandbox.SandboxProtocol.Misrouted;
import dev.skew.serve.sandbox.SandboxProtocol.Move;
import dev.skew.serve.sandbox.SandboxProtocol.Progress;
import dev.skew.serve.sandbox.SandboxProtocol.Query;
import dev.skew.serve.sandbox.SandboxProtocol.SaveShell;
import dev.skew.serve.sandbox.SandboxProtocol.SetPace;
import dev.skew.serve.sandbox.SandboxProtocol.TickStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.JournalPersistFailed;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * The event-sourced entity of one sandbox. Its journal holds the scenario, the seed and each
 * command with its virtual time; all other state is recovered by replay.
 *
 * <p>This class handles the life cycle: creation, moves between servers and deletion. It passes
 * other requests to {@link RunControl}, {@link MoveControl}, {@link ActivityRecorder} and {@link
 * SandboxLookups}.
 */
public final class SandboxEntity
    extends EventSourcedBehavior<SandboxProtocol.Command, SandboxEvent, SandboxState> {

  private static final int EVENTS_PER_SNAPSHOT = 200;

  /** The entity type for cluster sharding. */
  public static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "sandbox");

  private final ActorContext<Command> context;
  private final String id;
  private final RunLoader loader;
  private final SandboxEffects effects;
  private final SandboxLookups lookups;
  private final MoveWaiters waiters = new MoveWaiters();

  /** Creates the behavior for a standalone server. */
  public static Behavior<Command> create(String id, SandboxRunFactory runFactory) {
    return create(id, runFactory, "");
  }

  /**
   * Creates the behavior for a cluster member.
   *
   * @param server the base URL of this server
   */
  public static Behavior<Command> create(String id, SandboxRunFactory runFactory, String server) {
    return Behaviors.setup(context -> new SandboxEntity(context, id, runFactory, server));
  }

  private SandboxEntity(
      ActorContext<Command> context, String id, SandboxRunFactory runFactory, String server) {
    super(
        PersistenceId.of("sandbox", id),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
    this.context = context;
    this.id = id;
    SandboxStatus status = new SandboxStatus();
    this.loader = new RunLoader(context, id, runFactory, status);
    this.effects = new SandboxEffects(Effect(), id, loader, waiters);
    this.lookups = new SandboxLookups(server, status, () -> runFactory.alerts().rejections(id));
  }

  @Override
  public SandboxState emptyState() {
    return SandboxState.NONE;
  }

  @Override
  public EventHandler<SandboxState, SandboxEvent> eventHandler() {
    return SandboxState::with;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1).withDeleteEventsOnSnapshot();
  }

  @Override
  public EventAdapter<SandboxEvent, ?> eventAdapter() {
    return new JournalAdapters.Events();
  }

  @Override
  public SnapshotAdapter<SandboxState> snapshotAdapter() {
    return new JournalAdapters.Snapshots();
  }

  @Override
  public SignalHandler<SandboxState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), loader::onRecovered)
        .onSignal(PostStop.instance(), state -> onStopped())
        .onSignal(JournalPersistFailed.class, (state, failed) -> effects.onPersistFailed())
        .build();
  }

  private void onStopped() {
    loader.onEntityStopped();
    waiters.rejectAll(RunFailures.unloaded());
  }

  @Override
  public CommandHandler<Command, SandboxEvent, SandboxState> commandHandler() {
    RunControl control = new RunControl(loader, effects, context.getSystem());
    MoveControl moves = new MoveControl(loader, effects, waiters, context.getSystem());
    ActivityRecorder activity = new ActivityRecorder(loader, effects, context.getSystem());
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Create.class, this::onCreate)
        .onCommand(Lookup.class, this::onLookup)
        .onCommand(Misrouted.class, this::onMisrouted)
        .onCommand(Move.class, this::onMove)
        .onCommand(Delete.class, this::onDelete)
        .onCommand(Failed.class, this::onFailed)
        .onCommand(Idle.class, this::onIdle)
        .onCommand(Execute.class, control::onExecute)
        .onCommand(SandboxProtocol.Cancel.class, control::onCancel)
        .onCommand(Held.class, control::onHeld)
        .onCommand(Query.class, control::onQuery)
        .onCommand(IsOver.class, control::onIsOver)
        .onCommand(SetPace.class, control::onSetPace)
        .onCommand(LimitReached.class, control::onLimitReached)
        .onCommand(Progress.class, control::onProgress)
        .onCommand(SandboxProtocol.MoveClock.class, moves::onMoveClock)
        .onCommand(SandboxProtocol.Arrived.class, moves::onArrived)
        .onCommand(AddActivity.class, activity::onAddActivity)
        .onCommand(SaveShell.class, activity::onSaveShell)
        .onCommand(AddClaimOrHint.class, activity::onAddClaimOrHint)
        .onCommand(TickStep.class, activity::onTickStep)
        .onCommand(SandboxProtocol.ChangeLesson.class, activity::onChangeLesson)
        .onCommand(SandboxProtocol.ChangeRoom.class, activity::onChangeRoom)
        .onCommand(Finish.class, activity::onFinish)
        .onCommand(ForgetPerson.class, activity::onForgetPerson)
        .build();
  }

  private Effect<SandboxEvent, SandboxState> onCreate(SandboxState state, Create command) {
    if (state.exists()) {
      return effects.reject(command.replyTo(), Kind.CONFLICT, "sandbox " + id + " already exists");
    }
    List<SandboxEvent> events = new ArrayList<>();
    events.add(new SandboxEvent.Created(command.plan(), command.pace(), command.past()));
    events.addAll(command.handling().toEvents());
    return effects
        .storeAll(events, command.replyTo())
        .thenRun(loader::loadIfAdvancing)
        .thenReply(command.replyTo(), stored -> StatusReply.success(command.plan()));
  }

  private Effect<SandboxEvent, SandboxState> onLookup(SandboxState state, Lookup lookup) {
    boolean isAnswered = lookups.answer(lookup, state, loader.failure());
    return isAnswered ? Effect().none() : effects.rejectAsFailedOrUnknown(lookup.replyTo());
  }

  private Effect<SandboxEvent, SandboxState> onMisrouted(SandboxState state, Misrouted command) {
    return effects.reject(
        command.replyTo(), Kind.MOVED, "the sandbox has moved to another server; retry");
  }

  /**
   * Sends itself a message so that sharding restarts it on the new server. This is skipped at
   * shutdown, which would wait for the delivery.
   */
  private Effect<SandboxEvent, SandboxState> onMove(SandboxState state, Move move) {
    boolean isServerStopping =
        CoordinatedShutdown.get(context.getSystem()).getShutdownReason().isPresent();
    if (state.plan() != null && !isServerStopping) {
      ClusterSharding.get(context.getSystem())
          .entityRefFor(KEY, id)
          .tell(new Locate(context.getSystem().ignoreRef()));
    }
    return Effect().stop();
  }

  private Effect<SandboxEvent, SandboxState> onDelete(SandboxState state, Delete command) {
    if (!state.exists()) {
      return effects.rejectAsFailedOrUnknown(command.replyTo());
    }
    return effects
        .store(new SandboxEvent.Deleted(), command.replyTo())
        .thenRun(loader::onDeleted)
        .thenReply(command.replyTo(), deleted -> StatusReply.success(id));
  }

  private Effect<SandboxEvent, SandboxState> onFailed(SandboxState state, Failed failed) {
    if (loader.isCurrent(failed.runActor())) {
      waiters.rejectAll(failed.reason());
    }
    loader.onFailed(failed);
    return Effect().none();
  }

  /** Only the run is unloaded: stopping the entity would lose the requests in its mailbox. */
  private Effect<SandboxEvent, SandboxState> onIdle(SandboxState state, Idle idle) {
    if (!state.exists()) {
      return Effect().stop();
    }
    if (!state.advances()) {
      loader.unload();
    }
    return Effect().none();
  }
}
