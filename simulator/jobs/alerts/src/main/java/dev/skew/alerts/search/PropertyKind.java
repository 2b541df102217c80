package dev.skew.alerts.search;

import dev.skew.kernel.text.Keyword;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The kinds of property that a search can check. */
public enum PropertyKind implements Keyword {
  /** The core invariants and those that the scenario names. */
  INVARIANT,
  /** The scenario's expectations on measures and events for every seed. */
  SERVICE_LEVEL,
  /** The gold medal criteria that need no responder: a page within two minutes and no data loss. */
  MEDAL,
  /** An alert pages before an SLO violation lasts too long. */
  ALERT;

  /** All labels, for messages. */
  private static final String LABELS =
      Arrays.stream(values()).map(PropertyKind::label).collect(Collectors.joining(", "));

  /** Throws an {@link IllegalArgumentException} if no kind has this label. */
  public static PropertyKind parse(String label) {
    return Keyword.find(values(), label)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown property '" + label + "'; expected one of " + LABELS));
  }

  /**
   * The given kinds or, if there are none, the default ones.
   *
   * @param hasRules whether the user gave rules or a routing
   */
  public static Set<PropertyKind> orDefaults(List<PropertyKind> given, boolean hasRules) {
    if (!given.isEmpty()) {
      return EnumSet.copyOf(given);
    }
    return hasRules ? EnumSet.of(ALERT) : EnumSet.of(INVARIANT, SERVICE_LEVEL);
  }

  /** Whether it requires alert rules. */
  public boolean needsPager() {
    return this == ALERT || this == MEDAL;
  }
}
