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

/** The event-sourced list of all sandboxes. */
public final class Directory
    extends EventSourcedBehavior<Directory.Command, Directory.Event, Directory.Listing> {

  private static final int EVENTS_PER_SNAPSHOT = 200;

  public sealed interface Command extends PeerMessage {}

  /**
   * Adds a sandbox.
   *
   * @param most the sandbox limit
   */
  public record Add(Entry entry, int most, ActorRef<StatusReply<Entry>> replyTo)
      implements Command {}

  public record Remove(String id, ActorRef<StatusReply<String>> replyTo) implements Command {}

  public record GetListing(ActorRef<StatusReply<Listing>> replyTo) implements Command {}

  /**
   * A listed sandbox.
   *
   * @param scenario the name of the scenario file
   */
  public record Entry(String id, String scenario, boolean isDrill, Instant created)
      implements PeerMessage {}

  sealed interface Event extends Stored {}

  record Entered(Entry entry) implements Event {}

  record Removed(String id) implements Event {}

  /** The entries in order of creation. */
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
        .onCommand(Add.class, this::onAdd)
        .onCommand(
            Remove.class,
            remove ->
                Effect()
                    .persist(new Removed(remove.id()))
                    .thenReply(remove.replyTo(), listing -> StatusReply.success(remove.id())))
        .onCommand(
            GetListing.class,
            (listing, request) -> Effect().reply(request.replyTo(), StatusReply.success(listing)))
        .build();
  }

  private Effect<Event, Listing> onAdd(Listing listing, Add add) {
    if (listing.entries().size() >= add.most()) {
      String reason =
          "the sandbox limit of "
              + add.most()
              + " has been reached; delete a sandbox or raise skew.limits.sandboxes";
      return Effect()
          .reply(
              add.replyTo(),
              StatusReply.error(new SandboxException(SandboxException.Kind.CONFLICT, reason)));
    }
    return Effect()
        .persist(new Entered(add.entry()))
        .thenReply(add.replyTo(), entered -> StatusReply.success(add.entry()));
  }
}
