package dev.skew.serve.sweep;

import dev.skew.serve.sandbox.Sent;
import dev.skew.serve.sweep.JobStore.Resource;
import dev.skew.serve.sweep.JobStore.Row;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** Knows how far one search is, while a worker is busy with it. */
final class SearchDesk {

  sealed interface Command {}

  /** Say how far it is. */
  record Ask(ActorRef<JobReply> replyTo) implements Command, Sent {}

  /** Try no more, and say how far it came. */
  record Cancel(ActorRef<JobReply> replyTo) implements Command, Sent {}

  /** The worker knows more. */
  record Known(JobReply status) implements Command {}

  private SearchDesk() {}

  /**
   * Begins to know.
   *
   * @param isWanted is looked at by the worker
   */
  static Behavior<Command> create(
      JobReply status, AtomicBoolean isWanted, Consumer<List<Row>> onFinished) {
    return Behaviors.receive(Command.class)
        .onMessage(Ask.class, ask -> answer(ask.replyTo(), status))
        .onMessage(
            Cancel.class,
            cancel -> {
              isWanted.set(false);
              return answer(cancel.replyTo(), status);
            })
        .onMessage(
            Known.class,
            known -> {
              if (known.status().finished()) {
                onFinished.accept(List.of(Row.of(Resource.STATUS, known.status().body())));
              }
              return create(known.status(), isWanted, onFinished);
            })
        .build();
  }

  /** Where one search is found, from any server. */
  static ServiceKey<Command> keyOf(String id) {
    return ServiceKey.create(Command.class, "search " + id);
  }

  private static Behavior<Command> answer(ActorRef<JobReply> replyTo, JobReply status) {
    replyTo.tell(status);
    return Behaviors.same();
  }
}
