package dev.skew.rehearse.incident.draft;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A command or an ending that an earlier row gave.
 *
 * @param id the ID of its timeline entry; empty if it has none that a later row can refer to
 * @param canEnd whether it lasts until it is ended
 */
record RowEvent(
    String id,
    int row,
    PhraseRule.Kind kind,
    String topic,
    ClauseTarget target,
    long atNanos,
    boolean canEnd) {

  boolean isAction() {
    return kind == PhraseRule.Kind.ACTION;
  }

  boolean isAbout(String other, ClauseTarget nodes) {
    return topic.equals(other) && target.overlaps(nodes);
  }

  /** Whether its nodes do not run while it is active. */
  boolean isDown() {
    return topic.matches("crash|pause|stop");
  }

  static Optional<RowEvent> latest(List<RowEvent> events, Predicate<RowEvent> test) {
    return events.stream().filter(test).reduce((first, last) -> last);
  }
}
