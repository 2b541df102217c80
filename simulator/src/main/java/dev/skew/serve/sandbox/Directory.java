package dev.skew.serve.sandbox;

import dev.skew.serve.journal.Stored;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** The list of all sandboxes, journaled as they are. */
public final class Directory
    extends EventSourcedBehavior<Directory.Command, Directory.Event, Directory.Listing> {

  private static final int EVENTS_PER_SNAPSHOT = 200;

  /** What the directory can be asked. */
  public sealed interface Command extends Sent {}

  /** Put a sandbox on the list, unless there are as many as there may be. */
  public record Enter(Entry entry, int most, ActorRef<StatusReply<Entry>> replyTo)
      implements Command {}

  /** Take one off the list. */
  public record Remove(String id, ActorRef<StatusReply<String>> replyTo) implements Command {}

  /** Say what there is. */
  public record Show(ActorRef<StatusReply<Listing>> replyTo) implements Command {}

  /**
   * One sandbox.
   *
   * @param scenario the name of its file
   */
  public record Entry(String id, String scenario, boolean isDrill, Instant created)
      implements Sent {}

  sealed interface Event extends Stored {}

  record Entered(Entry entry) implements Event {}

  record Removed(String id) implements Event {}

  /** In the order in which they were created. */
  public record Listing(List<Entry> entries) implements Stored {

    Listing with(Event event) {
      Map<String, Entry> all = new LinkedHashMap<>();
      entries.forEach(entry -> all.put(entry.id(), entry));
      if (event instanceof Entered entered) {
        all.put(entered.entry().id(), entered.entry());
      } else if (event instanceof Removed removed) {
        all.remove(removed.id());
      }
      return new Listing(List.copyOf(all.values()));
    }
  }

  public static Behavior<Command> create() {
    return Behaviors.setup(context -> new Directory());
  }

  private Directory() {
    super(
        PersistenceId.ofUniqueId("directory"),
        SupervisorStrategy.restartWithBackoff(
            java.time.Duration.ofMillis(200), java.time.Duration.ofSeconds(5), 0.1));
  }

  @Override
  public Listing emptyState() {
    return new Listing(List.of());
  }

  @Override
  public EventHandler<Listing, Event> eventHandler() {
    return Listing::with;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1).withDeleteEventsOnSnapshot();
  }

  @Override
  public CommandHandler<Command, Event, Listing> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Enter.class, this::onEnter)
        .onCommand(
            Remove.class,
            remove ->
                Effect()
                    .persist(new Removed(remove.id()))
                    .thenReply(remove.replyTo(), listing -> StatusReply.success(remove.id())))
        .onCommand(
            Show.class,
            (listing, show) -> Effect().reply(show.replyTo(), StatusReply.success(listing)))
        .build();
  }

  private Effect<Event, Listing> onEnter(Listing listing, Enter enter) {
    if (listing.entries().size() >= enter.most()) {
      String reason =
          "the sandbox limit of "
              + enter.most()
              + " has been reached; delete a sandbox or raise skew.limits.sandboxes";
      return Effect()
          .reply(
              enter.replyTo(),
              StatusReply.error(new SandboxException(SandboxException.Kind.CONFLICT, reason)));
    }
    return Effect()
        .persist(new Entered(enter.entry()))
        .thenReply(enter.replyTo(), entered -> StatusReply.success(enter.entry()));
  }
}
