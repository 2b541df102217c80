package dev.skew.kernel.pekko;

import dev.skew.kernel.EventTarget;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.LocalActorRef;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.Mailbox;
import org.jspecify.annotations.Nullable;

/**
 * Delivers an event's payload to an actor: directly if it is idle, otherwise through its mailbox.
 */
final class ActorTarget implements EventTarget {

  private final VirtualExecutor executor;
  private final LocalActorRef ref;
  private final ActorCell cell;
  private final org.apache.pekko.actor.ActorRef noSender;

  ActorTarget(
      VirtualExecutor executor, LocalActorRef ref, org.apache.pekko.actor.ActorRef noSender) {
    this.executor = executor;
    this.ref = ref;
    this.cell = ref.underlying();
    this.noSender = noSender;
  }

  @Override
  public void onEvent(@Nullable Object payload) {
    if (payload == null) {
      throw new IllegalArgumentException("cannot send null to actor " + ref.path());
    }
    Mailbox mailbox = cell.mailbox();
    // Open means not suspended, closed or scheduled; a mailbox with messages is scheduled.
    if (mailbox.currentStatus() == Mailbox.Open() && executor.isIdle()) {
      executor.invoke(cell, mailbox, Envelope.apply(payload, noSender));
    } else {
      ref.tell(payload, noSender);
    }
  }
}
