package dev.skew.world.check;

import dev.skew.kernel.text.Keyword;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Why an acknowledged write was lost. */
public enum LossCause implements Keyword {
  /** The replicas preferred an earlier write, as they do if its timestamp is later. */
  DISCARDED("discarded in favor of an earlier write"),
  /** A server that lacked the write became the leader. */
  FAILOVER("missing from the new leader after a failover"),
  /** The server that acknowledged the write was not the leader whose data counts. */
  WRONG_LEADER("acknowledged by a server that was not the current leader"),
  /** The data went back to an earlier state, as after a power loss, an erasure or a restore. */
  ROLLED_BACK("gone after a crash, an erasure or a restore");

  private final String phrase;

  LossCause(String phrase) {
    this.phrase = phrase;
  }

  /** Whether it destroys new writes as they come, and not earlier ones at a single moment. */
  public boolean isOngoing() {
    return this == DISCARDED || this == WRONG_LEADER;
  }

  /** The causes that have any losses, from a count that is given by their labels. */
  public static Map<LossCause, Long> counted(ToLongFunction<String> countOfLabel) {
    Map<LossCause, Long> counts = new EnumMap<>(LossCause.class);
    for (LossCause cause : values()) {
      long count = countOfLabel.applyAsLong(cause.label());
      if (count > 0) {
        counts.put(cause, count);
      }
    }
    return counts;
  }

  /** The causes of some losses in words, with their numbers if there is more than one cause. */
  public static String describe(Map<LossCause, Long> counts) {
    return counts.entrySet().stream()
        .map(
            each ->
                counts.size() == 1
                    ? each.getKey().phrase
                    : String.format(Locale.ROOT, "%,d %s", each.getValue(), each.getKey().phrase))
        .collect(Collectors.joining(", "));
  }
}
