package dev.skew.kernel.pekko;

import dev.skew.kernel.Reason;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;

/** A message was sent to an actor. */
record ActorMessageSent(String target, String message) implements TraceEvent {

  @Override
  public String kind() {
    return "message-told";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("target", target).putReason("what", Reason.verbatim(message));
  }
}
