package dev.skew.rehearse.shell;

import static java.util.stream.Collectors.joining;

import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import java.util.List;

/**
 * What came of an act.
 *
 * @param isDone false when it was refused or failed
 * @param said the reason, the answer of whoever did it, or the nodes that were chosen; may be empty
 */
public record Outcome(boolean isDone, String said) {

  /** It was not to be, for a reason such as {@code only the trainer can inject faults}. */
  public static Outcome refused(String reason) {
    return new Outcome(false, reason);
  }

  /** What events of one act tell; the last that says anything decides. */
  public static Outcome of(List<? extends FaultEvent> events) {
    Outcome outcome = new Outcome(true, "");
    for (FaultEvent event : events) {
      if (event instanceof FaultEvent.Refused refused) {
        outcome = refused(refused.reason());
      } else if (event instanceof FaultEvent.Answered answered) {
        outcome = new Outcome(answered.done(), answered.answer());
      } else if (event instanceof FaultEvent.Injected injected) {
        String nodes = injected.nodes().stream().map(NodeId::name).collect(joining(", "));
        outcome = new Outcome(true, nodes);
      }
    }
    return outcome;
  }
}
