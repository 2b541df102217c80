package dev.skew.kernel.pekko;

import dev.skew.kernel.Reason;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;

/** An actor's timer, a receive timeout or a scheduled task fired. */
record TimerFired(String target, String message) implements TraceEvent {

  @Override
  public String kind() {
    return "timer-fired";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("target", target).putReason("what", Reason.verbatim(message));
  }
}
