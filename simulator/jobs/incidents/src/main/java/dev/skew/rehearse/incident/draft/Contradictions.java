package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.PhraseRule.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Compares a row with the state that earlier rows imply. Only nodes that the rows identify can be
 * in a contradiction.
 *
 * @param history all earlier events
 * @param active the earlier events that have not ended
 */
record Contradictions(List<RowEvent> history, List<RowEvent> active, long nowNanos) {

  /** Within this time, a second report is a repetition. */
  private static final long REPETITION_NANOS = Duration.ofMinutes(5).toNanos();

  /**
   * Checks a crash or a pause for a contradiction. It may explain an earlier symptom, or repeat a
   * recent row.
   */
  Optional<String> ofFault(Mention mention, ClauseTarget target) {
    PhraseRule rule = mention.rule();
    if (rule.isSymptom() || mention.isFinding() || !rule.topic().matches("crash|pause|reboot")) {
      return Optional.empty();
    }
    return down(target)
        .filter(event -> !event.topic().equals("pause") || rule.topic().equals("pause"))
        .filter(
            event ->
                mention.clause().has("again") || (event.kind() != Kind.SYMPTOM && isOld(event)))
        .map(event -> sentence("%s fails, but it has been down since row %d.", mention, event));
  }

  /** Checks a failover or a transfer of leadership for a contradiction. */
  Optional<String> ofSuccessor(Mention mention, ClauseTarget target) {
    return down(target)
        .map(
            event -> sentence("%s takes over, but it has been down since row %d.", mention, event));
  }

  /**
   * Checks a report that a node is back, which ends no fault.
   *
   * @param isExplainedLater whether a later row finds a fault, which may be the missing one
   */
  Optional<String> ofReturn(Mention mention, ClauseTarget target, boolean isExplainedLater) {
    if (!mention.isReturn() || !target.isIdentified()) {
      return Optional.empty();
    }
    Optional<RowEvent> last = RowEvent.latest(history, event -> event.target().overlaps(target));
    if (last.isPresent()) {
      return last.filter(event -> event.kind() == Kind.RECOVERY && isOld(event))
          .filter(event -> event.target().shares(target))
          .map(
              event -> sentence("%s comes back, but it has been up since row %d.", mention, event));
    }
    return mention.clause().values(RowToken.HOST).stream()
        .findFirst()
        .filter(any -> !isExplainedLater)
        .map(host -> host + " comes back, but no earlier row was read as its failure.");
  }

  private Optional<RowEvent> down(ClauseTarget target) {
    return RowEvent.latest(
        active,
        event ->
            event.isDown()
                && event.target().shares(target)
                && event.target().nodes().containsAll(target.nodes()));
  }

  private boolean isOld(RowEvent event) {
    return nowNanos - event.atNanos() > REPETITION_NANOS;
  }

  private static String sentence(String format, Mention mention, RowEvent earlier) {
    List<String> hosts = mention.clause().values(RowToken.HOST);
    return format.formatted(
        hosts.isEmpty() ? "The node" : hosts.get(hosts.size() - 1), earlier.row() + 1);
  }
}
