package dev.skew.serve.sweep;

import dev.skew.serve.sandbox.PeerMessage;
import dev.skew.serve.sweep.JobStore.Resource;
import dev.skew.serve.sweep.JobStore.Row;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** Holds the status of one search while a worker runs it. */
final class SearchTracker {

  sealed interface Command {}

  record GetStatus(ActorRef<JobReply> replyTo) implements Command, PeerMessage {}

  /** Stops the search and replies with its status. */
  record Cancel(ActorRef<JobReply> replyTo) implements Command, PeerMessage {}

  /** A progress report from the worker. */
  record Update(JobReply status) implements Command {}

  private SearchTracker() {}

  /**
   * @param isActive is cleared on cancellation and polled by the worker
   */
  static Behavior<Command> create(
      JobReply status, AtomicBoolean isActive, Consumer<List<Row>> onFinished) {
    return Behaviors.receive(Command.class)
        .onMessage(GetStatus.class, request -> reply(request.replyTo(), status))
        .onMessage(
            Cancel.class,
            cancel -> {
              isActive.set(false);
              return reply(cancel.replyTo(), status);
            })
        .onMessage(
            Update.class,
            update -> {
              if (update.status().finished()) {
                onFinished.accept(List.of(Row.of(Resource.STATUS, update.status().body())));
              }
              return create(update.status(), isActive, onFinished);
            })
        .build();
  }

  /** The receptionist key of a search. */
  static ServiceKey<Command> keyOf(String id) {
    return ServiceKey.create(Command.class, "search " + id);
  }

  private static Behavior<Command> reply(ActorRef<JobReply> replyTo, JobReply status) {
    replyTo.tell(status);
    return Behaviors.same();
  }
}
