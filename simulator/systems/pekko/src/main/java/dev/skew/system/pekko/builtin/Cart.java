package dev.skew.system.pekko.builtin;

import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A shopping cart. Its state and each of its events are its whole contents, as one text. */
final class Cart extends EventSourcedBehavior<Cart.Command, String, String> {

  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "cart");

  sealed interface Command {}

  /** Asks for the contents, which are empty until the first {@link Replace}. */
  record Show(ActorRef<String> replyTo) implements Command {}

  record Replace(String contents, ActorRef<Done> replyTo) implements Command {}

  Cart(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Command, String, String> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Show.class, (contents, show) -> Effect().reply(show.replyTo(), contents))
        .onCommand(
            Replace.class,
            replace ->
                Effect()
                    .persist(replace.contents())
                    .thenReply(replace.replyTo(), now -> Done.done()))
        .build();
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return (before, contents) -> contents;
  }
}
