package dev.skew.rehearse.incident.draft;

import java.util.List;
import java.util.Set;

/** Sets of words. */
final class Words {

  private Words() {}

  /** For lookups only: the order is unspecified. */
  static Set<String> of(String spaced) {
    return Set.copyOf(List.of(spaced.strip().split("\\s+")));
  }
}
