package dev.skew.rehearse.incident.impact;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * How the size of an impact changed.
 *
 * @param shares the shares of failed requests, by the offset in nanoseconds from which each holds
 */
public record Phases(NavigableMap<Long, Double> shares) {

  static final int MAX = 10;

  public Phases {
    shares = Collections.unmodifiableNavigableMap(new TreeMap<>(shares));
  }
}
