package dev.skew.observe.exposition;

import java.util.List;

/** Thrown for invalid OpenMetrics text, with the position and cause of each problem. */
public final class OpenMetricsException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  OpenMetricsException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  public List<String> problems() {
    return problems;
  }
}
