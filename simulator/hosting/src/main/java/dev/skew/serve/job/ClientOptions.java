package dev.skew.serve.job;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a server must know to give {@code skew tune --server} the output of a local tuning;
 * openapi.yaml describes the fields. No name is opened as a path.
 */
public record ClientOptions(
    String program,
    String arguments,
    @Nullable String filesUsed,
    Names names,
    int columns,
    boolean colors,
    boolean html,
    boolean write) {
  private static final int MIN_COLUMNS = 80;
  public static final int MAX_COLUMNS = 1000;

  /**
   * How the output refers to the client's files.
   *
   * @param monitoring for each audited file, its path below the directory that was searched
   * @param tested the rule files that exported tests load
   */
  public record Names(
      String rules, String against, String routing, List<String> monitoring, List<String> tested) {
    public Names {
      requirePresent(Stream.of(rules, against, routing, monitoring, tested));
      requirePresent(Stream.concat(monitoring.stream(), tested.stream()));
    }
  }

  public ClientOptions {
    requirePresent(Stream.of(program, arguments, names));
    if (columns != 0 && (columns < MIN_COLUMNS || columns > MAX_COLUMNS)) {
      throw new IllegalArgumentException(
          "columns must be 0, or from %d to %d".formatted(MIN_COLUMNS, MAX_COLUMNS));
    }
  }

  private static void requirePresent(Stream<?> values) {
    if (values.anyMatch(Objects::isNull)) {
      throw new IllegalArgumentException(
          "a required value is missing or null; see TuningClient in openapi.yaml");
    }
  }
}
