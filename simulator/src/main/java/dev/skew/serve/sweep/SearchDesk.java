package dev.skew.serve.sweep;

import dev.skew.serve.sandbox.MonitoringNotes;
import dev.skew.serve.sandbox.Sent;
import dev.skew.serve.sweep.JobStore.Resource;
import dev.skew.serve.sweep.JobStore.Row;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** Knows how far one search is, while a worker is busy with it. */
final class SearchDesk extends AbstractBehavior<SearchDesk.Command> {

  sealed interface Command {}

  /** Say how far it is. */
  record Ask(ActorRef<JobReply> replyTo) implements Command, Sent {}

  /** Try no more, and say how far it came. */
  record Cancel(ActorRef<JobReply> replyTo) implements Command, Sent {}

  /** The worker knows more. */
  record Known(SearchProgress progress) implements Command {}

  private final AtomicBoolean isWanted;
  private final Consumer<List<Row>> onFinished;
  private final MonitoringNotes notes;
  private SearchProgress progress;

  /**
   * Begins to know.
   *
   * @param isWanted is looked at by the worker
   */
  static Behavior<Command> create(
      SearchProgress first,
      MonitoringNotes notes,
      AtomicBoolean isWanted,
      Consumer<List<Row>> onFinished) {
    return Behaviors.setup(context -> new SearchDesk(context, first, notes, isWanted, onFinished));
  }

  private SearchDesk(
      ActorContext<Command> context,
      SearchProgress first,
      MonitoringNotes notes,
      AtomicBoolean isWanted,
      Consumer<List<Row>> onFinished) {
    super(context);
    this.progress = first;
    this.notes = notes;
    this.isWanted = isWanted;
    this.onFinished = onFinished;
  }

  /** Where one search is found, from any server. */
  static ServiceKey<Command> keyOf(String id) {
    return ServiceKey.create(Command.class, "search " + id);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Ask.class, ask -> answer(ask.replyTo()))
        .onMessage(Cancel.class, this::onCancel)
        .onMessage(Known.class, this::onKnown)
        .build();
  }

  private Behavior<Command> answer(ActorRef<JobReply> replyTo) {
    replyTo.tell(new JobReply(progress.isOver(), JobJson.of(progress, notes)));
    return this;
  }

  private Behavior<Command> onCancel(Cancel cancel) {
    isWanted.set(false);
    return answer(cancel.replyTo());
  }

  private Behavior<Command> onKnown(Known known) {
    progress = known.progress();
    if (progress.isOver()) {
      onFinished.accept(List.of(Row.of(Resource.STATUS, JobJson.of(progress, notes))));
    }
    return this;
  }
}
