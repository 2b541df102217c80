package dev.skew.alerts.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Points the reader of a report to the pages that explain its findings and verdicts. */
public final class Explanations {

  private Explanations() {}

  /** One line that names each page once, or nothing without a page. */
  public static Optional<String> line(Stream<String> pages) {
    List<String> distinct = pages.distinct().toList();
    return distinct.isEmpty()
        ? Optional.empty()
        : Optional.of("Explained in Skew's " + String.join(", ", distinct));
  }
}
