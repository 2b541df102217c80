package dev.skew.serve.job;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A task whose only resource is a status document. Its result is the final status. */
public abstract class StatusTask extends Task<String> {

  StatusTask(String name, String dispatcher) {
    super(name, dispatcher);
  }

  /** The status of the unfinished task. It is called concurrently with a step. */
  abstract String status();

  /** Starts no more runs. It is called concurrently with a step. */
  abstract void cancel();

  /** Asks for an early result, if the task can give one. It is called concurrently with a step. */
  void interrupt() {}

  /** The actor that responds to requests while the task runs. */
  final Behavior<JobCommand> behavior() {
    return Behaviors.receive(JobCommand.class)
        .onMessage(JobCommand.Read.class, read -> reply(read.replyTo()))
        .onMessage(
            JobCommand.Cancel.class,
            cancel -> {
              cancel();
              return reply(cancel.replyTo());
            })
        .onMessage(
            JobCommand.Interrupt.class,
            request -> {
              interrupt();
              return reply(request.replyTo());
            })
        .build();
  }

  private Behavior<JobCommand> reply(ActorRef<JobReply> replyTo) {
    // A result is read from the store, and may not fit in a message between servers.
    replyTo.tell(result.isDone() ? new JobReply(true, "") : new JobReply(false, status()));
    return Behaviors.same();
  }
}
