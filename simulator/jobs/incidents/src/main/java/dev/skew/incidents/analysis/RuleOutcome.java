package dev.skew.incidents.analysis;

import dev.skew.kernel.text.Keyword;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * What an alerting rule did in the replay of an incident.
 *
 * @param delay seconds from the first fault until it paged, fired or became pending; null in the
 *     other states
 * @param detail why it has this state; can be empty
 */
record RuleOutcome(String name, State state, @Nullable Double delay, String detail) {

  /** The order of a report: by state, and then the earliest first. */
  static final Comparator<RuleOutcome> ORDER =
      Comparator.comparing(RuleOutcome::state)
          .thenComparing(RuleOutcome::delay, Comparator.nullsLast(Comparator.naturalOrder()));

  enum State implements Keyword {
    PAGED,
    /** It fired, but nobody was paged. */
    FIRED,
    PENDING,
    /** It fired, but not because of the incident. */
    UNRELATED,
    /** The replay does not show what it would have done. */
    UNTESTED,
    /** The replay drove its signals, and it never became active. */
    SILENT
  }

  static RuleOutcome untested(String name, String reason) {
    return new RuleOutcome(name, State.UNTESTED, null, reason);
  }
}
