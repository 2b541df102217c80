package dev.skew.serve.team;

import dev.skew.serve.journal.Stored;
import dev.skew.serve.sandbox.PeerMessage;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.FinishedLesson;
import dev.skew.training.progress.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * The finished lessons and course drills of all trainees. There is one small event per drill
 * played, so the log takes no snapshots.
 */
public final class TrainingLog
    extends EventSourcedBehavior<TrainingLog.Command, Object, TrainingLog.State> {

  public sealed interface Command extends PeerMessage {}

  /** Stores an attempt, unless its ID is known. */
  record Add(Attempt attempt, ActorRef<StatusReply<String>> replyTo) implements Command {}

  /** Stores a finished lesson, unless it is known. */
  record AddLesson(FinishedLesson lesson, ActorRef<StatusReply<String>> replyTo)
      implements Command {}

  record ListTrainees(ActorRef<StatusReply<Trainees>> replyTo) implements Command {}

  /** Reads one trainee, so that the reply fits in a cluster message. */
  record Read(String trainee, ActorRef<StatusReply<Found>> replyTo) implements Command {}

  record ListAttempts(String trainee, ActorRef<StatusReply<Attempts>> replyTo) implements Command {}

  /** Removes a trainee, and replies with the number of removed attempts. */
  record Forget(String trainee, ActorRef<StatusReply<Integer>> replyTo) implements Command {}

  record Attempts(List<Attempt> all) implements PeerMessage {}

  record Trainees(List<String> names) implements PeerMessage {}

  record Found(Progress progress) implements PeerMessage {}

  record Added(Attempt attempt) implements Stored {}

  record LessonAdded(FinishedLesson lesson) implements Stored {}

  /**
   * Discards all attempts and lessons. Those that remain are added again in the same transaction.
   */
  record Cleared() implements Stored {}

  /** Mutable, and confined to the actor. */
  static final class State {

    private final Map<String, Attempt> attempts = new LinkedHashMap<>();
    private final SortedMap<String, Progress> trainees = new TreeMap<>();

    /** An unreadable entry loses only its own attempt. */
    private State with(Object entry) {
      if (entry instanceof Added added) {
        String name = added.attempt().trainee();
        attempts.put(added.attempt().id(), added.attempt());
        trainees.put(name, of(name).with(added.attempt()));
      }
      if (entry instanceof LessonAdded added) {
        String name = added.lesson().trainee();
        trainees.put(name, of(name).with(added.lesson()));
      }
      return entry instanceof Cleared ? new State() : this;
    }

    private List<Attempt> attemptsOf(String name) {
      return attempts.values().stream().filter(each -> each.trainee().equals(name)).toList();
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
        .onCommand(AddLesson.class, this::onAddLesson)
        .onCommand(Forget.class, this::onForget)
        .onCommand(
            ListAttempts.class,
            (state, list) -> reply(list.replyTo(), new Attempts(state.attemptsOf(list.trainee()))))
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
    return state.attempts.containsKey(id)
        ? reply(add.replyTo(), id)
        : Effect()
            .persist(new Added(add.attempt()))
            .thenReply(add.replyTo(), stored -> StatusReply.success(id));
  }

  private Effect<Object, State> onAddLesson(State state, AddLesson add) {
    FinishedLesson finished = add.lesson();
    return state.of(finished.trainee()).lessons().contains(finished)
        ? reply(add.replyTo(), finished.lesson())
        : Effect()
            .persist(new LessonAdded(finished))
            .thenReply(add.replyTo(), stored -> StatusReply.success(finished.lesson()));
  }

  private Effect<Object, State> onForget(State state, Forget forget) {
    int removed = state.attemptsOf(forget.trainee()).size();
    if (!state.trainees.containsKey(forget.trainee())) {
      return reply(forget.replyTo(), 0);
    }
    List<Object> events = new ArrayList<>(List.of(new Cleared()));
    state.attempts.values().stream()
        .filter(each -> !each.trainee().equals(forget.trainee()))
        .forEach(each -> events.add(new Added(each)));
    state.trainees.values().stream()
        .filter(each -> !each.trainee().equals(forget.trainee()))
        .flatMap(each -> each.lessons().stream())
        .forEach(each -> events.add(new LessonAdded(each)));
    return Effect()
        .persist(events)
        .thenReply(forget.replyTo(), stored -> StatusReply.success(removed));
  }

  private <T> Effect<Object, State> reply(ActorRef<StatusReply<T>> replyTo, T value) {
    return Effect().reply(replyTo, StatusReply.success(value));
  }
}
