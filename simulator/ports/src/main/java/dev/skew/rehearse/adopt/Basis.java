package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.Keyword;

/** Why Skew takes a metric to mean what it simulates, from the strongest reason to the weakest. */
public enum Basis implements Keyword {
  /** A known exporter or library has the metric. */
  KNOWN,
  /** The profile binds it to a signal. */
  DECLARED,
  /** Its name and use suggest a signal. */
  ASSUMED
}
