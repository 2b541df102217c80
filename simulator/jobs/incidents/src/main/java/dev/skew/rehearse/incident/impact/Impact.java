package dev.skew.rehearse.incident.impact;

import static dev.skew.kernel.Checks.check;

import java.util.Optional;

/**
 * What an incident did to users. A fact is empty if it is not known.
 *
 * @param affected a valid service name
 * @param start an offset of the timeline, in nanoseconds
 * @param end the same; after the start
 */
public record Impact(
    Optional<Fact<String>> affected,
    Optional<Fact<Severity>> severity,
    Optional<Fact<Long>> start,
    Optional<Fact<Long>> end,
    Optional<Fact<Ending>> ending,
    Optional<Fact<Cause>> cause) {

  public static final Impact UNKNOWN =
      new Impact(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  public Impact {
    check(
        start.isEmpty() || end.isEmpty() || start.get().value() < end.get().value(),
        "an impact ends after it starts");
  }

  public Optional<? extends Fact<?>> fact(Topic topic) {
    return switch (topic) {
      case AFFECTED -> affected;
      case SEVERITY -> severity;
      case START -> start;
      case END -> end;
      case ENDING -> ending;
      case CAUSE -> cause;
    };
  }
}
