package dev.skew.observe.dashboard;

import java.util.List;
import java.util.function.Predicate;

/**
 * What a dashboard or a query is about.
 *
 * @param systems the systems that export its metrics; empty if any scenario can have them
 */
record Scope(List<String> systems) {

  static final Scope ANY = new Scope(List.of());

  /** Reads names that are separated by spaces. */
  static Scope parse(String names) {
    return names.isBlank() ? ANY : new Scope(List.of(names.strip().split(" +", -1)));
  }

  boolean isIn(Predicate<String> hasSystem) {
    return systems.isEmpty() || systems.stream().anyMatch(hasSystem);
  }
}
