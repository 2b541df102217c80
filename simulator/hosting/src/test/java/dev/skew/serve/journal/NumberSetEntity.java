package dev.skew.serve.journal;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.persistence.typed.DeleteEventsCompleted;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * An event-sourced set of numbers. It takes a snapshot every ten events and deletes those before
 * the previous snapshot.
 */
final class NumberSetEntity
    extends EventSourcedBehavior<
        NumberSetEntity.Command, NumberSetEntity.Added, NumberSetEntity.State> {

  static final String TAG = "note";
  static final int EVENTS_PER_SNAPSHOT = 10;

  sealed interface Command {}

  /** Acknowledged once all numbers are in the journal. */
  record Write(List<Integer> numbers, ActorRef<Done> replyTo) implements Command {}

  record Read(ActorRef<State> replyTo) implements Command {}

  record Added(int number) implements Stored {}

  record State(Set<Integer> numbers) implements Stored {}

  private final Runnable onEventsDeleted;

  NumberSetEntity(String name, Runnable onEventsDeleted) {
    super(
        PersistenceId.ofUniqueId(name),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(100), Duration.ofSeconds(1), 0.1));
    this.onEventsDeleted = onEventsDeleted;
  }

  @Override
  public State emptyState() {
    return new State(Set.of());
  }

  @Override
  public CommandHandler<Command, Added, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Write.class,
            write ->
                Effect()
                    .persist(write.numbers().stream().map(Added::new).toList())
                    .thenReply(write.replyTo(), state -> Done.getInstance()))
        .onCommand(Read.class, (state, read) -> Effect().reply(read.replyTo(), state))
        .build();
  }

  @Override
  public EventHandler<State, Added> eventHandler() {
    return (state, added) -> {
      Set<Integer> numbers = new TreeSet<>(state.numbers());
      numbers.add(added.number());
      return new State(numbers);
    };
  }

  @Override
  public SignalHandler<State> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(DeleteEventsCompleted.class, (state, deleted) -> onEventsDeleted.run())
        .build();
  }

  @Override
  public Set<String> tagsFor(Added added) {
    return Set.of(TAG);
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1).withDeleteEventsOnSnapshot();
  }
}
