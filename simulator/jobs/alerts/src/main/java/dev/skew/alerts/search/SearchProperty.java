package dev.skew.alerts.search;

import java.util.List;

/** A property that a search tries to violate. */
interface SearchProperty {

  /** The expectations whose results it needs. */
  List<String> expectations();

  List<PropertyViolation> violations(SearchTrial trial);

  /** How close a run came to a violation, from 0 to 1; only a search heuristic. */
  double closeness(SearchTrial trial);
}
