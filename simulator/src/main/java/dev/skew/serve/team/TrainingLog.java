package dev.skew.serve.team;

import dev.skew.serve.journal.Stored;
import dev.skew.serve.sandbox.PeerMessage;
import dev.skew.serve.training.Attempt;
import dev.skew.serve.training.Progress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * The finished course drills of all trainees. There is one small event per drill played, so the log
 * takes no snapshots.
 */
public final class TrainingLog
    extends EventSourcedBehavior<TrainingLog.Command, Object, TrainingLog.State> {

  public sealed interface Command extends PeerMessage {}

  /** Stores an attempt, unless its ID is known. */
  record Add(Attempt attempt, ActorRef<StatusReply<String>> replyTo) implements Command {}

  record ListTrainees(ActorRef<StatusReply<Trainees>> replyTo) implements Command {}

  /** Reads one trainee, so that the reply fits in a cluster message. */
  record Read(String trainee, ActorRef<StatusReply<Found>> replyTo) implements Command {}

  record Trainees(List<String> names) implements PeerMessage {}

  record Found(Progress progress) implements PeerMessage {}

  record Added(Attempt attempt) implements Stored {}

  /** Mutable, and confined to the actor. */
  static final class State {

    private final Set<String> ids = new HashSet<>();
    private final SortedMap<String, Progress> trainees = new TreeMap<>();

    /** An unreadable entry loses only its own attempt. */
    private State with(Object entry) {
      if (entry instanceof Added added) {
        String name = added.attempt().trainee();
        ids.add(added.attempt().id());
        trainees.put(name, of(name).with(added.attempt()));
      }
      return this;
    }

    private Progress of(String name) {
      return trainees.getOrDefault(name, Progress.none(name));
    }
  }

  public static Behavior<Command> create() {
    return Behaviors.setup(context -> new TrainingLog());
  }

  private TrainingLog() {
    super(
        PersistenceId.ofUniqueId("training"),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
  }

  @Override
  public State emptyState() {
    return new State();
  }

  @Override
  public EventHandler<State, Object> eventHandler() {
    return State::with;
  }

  @Override
  public CommandHandler<Command, Object, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Add.class, this::onAdd)
        .onCommand(
            ListTrainees.class,
            (state, list) ->
                reply(list.replyTo(), new Trainees(List.copyOf(state.trainees.keySet()))))
        .onCommand(
            Read.class, (state, read) -> reply(read.replyTo(), new Found(state.of(read.trainee()))))
        .build();
  }

  private Effect<Object, State> onAdd(State state, Add add) {
    String id = add.attempt().id();
    return state.ids.contains(id)
        ? reply(add.replyTo(), id)
        : Effect()
            .persist(new Added(add.attempt()))
            .thenReply(add.replyTo(), stored -> StatusReply.success(id));
  }

  private <T> Effect<Object, State> reply(ActorRef<StatusReply<T>> replyTo, T value) {
    return Effect().reply(replyTo, StatusReply.success(value));
  }
}
