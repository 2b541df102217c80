package dev.skew.rehearse.scenario;

import java.util.List;
import java.util.stream.Stream;

/** The text with which every result names the {@link Scenario#assumptions} that it rests on. */
public final class Assumptions {

  public static final String HEADING = "Unconfirmed assumptions";

  private Assumptions() {}

  /** Each on one line, without control characters. */
  public static List<String> sentences(List<String> assumptions) {
    return assumptions.stream().map(each -> each.replaceAll("[\\p{Cc}\\s]+", " ").strip()).toList();
  }

  /** A blank line, the heading and a list; nothing if there are no assumptions. */
  public static List<String> lines(List<String> assumptions) {
    return assumptions.isEmpty()
        ? List.of()
        : Stream.concat(
                Stream.of("", HEADING), sentences(assumptions).stream().map(each -> "  - " + each))
            .toList();
  }
}
