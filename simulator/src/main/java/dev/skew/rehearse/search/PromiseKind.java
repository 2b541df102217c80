package dev.skew.rehearse.search;

import dev.skew.kernel.text.Keyword;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a search may be told to break. */
public enum PromiseKind implements Keyword {
  /** What the checkers judge in every run, and invariants that the scenario names. */
  INVARIANT,
  /** What the scenario expects of measures and events in every run. */
  SERVICE_LEVEL,
  /** Gold of a drill, as far as it needs no person: paged in two minutes, nothing lost. */
  MEDAL,
  /** Somebody is paged before users have been served badly for too long. */
  ALERT;

  /** All labels, for people. */
  public static final String LABELS =
      Arrays.stream(values()).map(PromiseKind::label).collect(Collectors.joining(", "));

  public static Optional<PromiseKind> of(String label) {
    return Arrays.stream(values()).filter(each -> each.label().equals(label)).findFirst();
  }

  /** Those that are meant where none is named. */
  public static Set<PromiseKind> usual(boolean hasRules) {
    return hasRules ? EnumSet.of(ALERT) : EnumSet.of(INVARIANT, SERVICE_LEVEL);
  }

  /** Whether it is about alerts, so that rules have to watch. */
  public boolean needsPager() {
    return this == ALERT || this == MEDAL;
  }
}
