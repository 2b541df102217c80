package dev.skew.serve.sandbox;

import dev.skew.serve.journal.Stored;
import java.time.Instant;
import java.util.ArrayList;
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
   * @param mostPerOwner the limit for one person
   */
  public record Add(Entry entry, int most, int mostPerOwner, ActorRef<StatusReply<Entry>> replyTo)
      implements Command {}

  public record Remove(String id, ActorRef<StatusReply<String>> replyTo) implements Command {}

  /** Stores the list again, so that the entries of deleted sandboxes can be compacted. */
  public record Rewrite(ActorRef<StatusReply<Listing>> replyTo) implements Command {}

  public record GetListing(ActorRef<StatusReply<Listing>> replyTo) implements Command {}

  /**
   * A listed sandbox.
   *
   * @param scenario the name of the scenario file
   * @param owner the person who created it; empty if there was none
   * @param isAttempt whether it is a course drill that its owner plays
   */
  public record Entry(
      String id, String scenario, boolean isDrill, Instant created, String owner, boolean isAttempt)
      implements PeerMessage {

    /** Journal 3 stored no owner. */
    public Entry {
      owner = owner == null ? "" : owner;
    }

    public boolean isOwnedBy(String person) {
      return !owner.isEmpty() && owner.equals(person);
    }
  }

  sealed interface Event extends Stored {}

  record Entered(Entry entry) implements Event {}

  record Removed(String id) implements Event {}

  record Cleared() implements Event {}

  /** The entries in order of creation. */
  public record Listing(List<Entry> entries) implements Stored {

    Listing with(Event event) {
      Map<String, Entry> all = new LinkedHashMap<>();
      entries.forEach(entry -> all.put(entry.id(), entry));
      if (event instanceof Entered entered) {
        all.put(entered.entry().id(), entered.entry());
      } else if (event instanceof Removed removed) {
        all.remove(removed.id());
      } else if (event instanceof Cleared) {
        all.clear();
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
        .onCommand(Rewrite.class, this::onRewrite)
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

  private Effect<Event, Listing> onRewrite(Listing listing, Rewrite rewrite) {
    List<Event> events = new ArrayList<>(List.of(new Cleared()));
    listing.entries().forEach(entry -> events.add(new Entered(entry)));
    return Effect().persist(events).thenReply(rewrite.replyTo(), StatusReply::success);
  }

  private Effect<Event, Listing> onAdd(Listing listing, Add add) {
    if (listing.entries().size() >= add.most()) {
      return refuse(
          add,
          "the sandbox limit of %d has been reached; delete a sandbox or raise skew.limits.sandboxes"
              .formatted(add.most()));
    }
    String owner = add.entry().owner();
    long owned = listing.entries().stream().filter(each -> each.isOwnedBy(owner)).count();
    if (!owner.isEmpty() && owned >= add.mostPerOwner()) {
      return refuse(
          add,
          "%s has reached the limit of %d sandboxes; delete one or raise skew.limits.sandboxes-per-person"
              .formatted(owner, add.mostPerOwner()));
    }
    return Effect()
        .persist(new Entered(add.entry()))
        .thenReply(add.replyTo(), entered -> StatusReply.success(add.entry()));
  }

  private Effect<Event, Listing> refuse(Add add, String reason) {
    return Effect()
        .reply(
            add.replyTo(),
            StatusReply.error(new SandboxException(SandboxException.Kind.CONFLICT, reason)));
  }
}
