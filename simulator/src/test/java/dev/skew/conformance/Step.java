package dev.skew.conformance;

import java.util.List;

/**
 * One probe of a transcript, with the results from the real programs.
 *
 * @param line the number of its first line in the file
 * @param end the number of its last line before the recorded facts
 * @param recorded the facts of the real side; empty if it has not been recorded
 * @param difference why Skew differs; empty if it agrees
 * @param simulated the facts that Skew produces, which are the recorded ones unless it differs
 */
record Step(
    int line,
    int end,
    Probe probe,
    List<String> recorded,
    String difference,
    List<String> simulated) {

  /** The only fact of a query without results. */
  static final String NONE = "none";

  boolean differs() {
    return !difference.isEmpty();
  }
}
