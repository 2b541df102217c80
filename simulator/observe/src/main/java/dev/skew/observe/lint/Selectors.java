package dev.skew.observe.lint;

import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reasons about label matchers without knowing the series. */
final class Selectors {

  private static final Pattern STATUS_LABEL = Pattern.compile("(?i).*(status|code|outcome).*");

  /** In each notation for the result of a request, the value for success and those for failure. */
  private static final List<List<String>> STATUSES =
      List.of(
          List.of("200", "500", "502", "503", "504"),
          List.of("2xx", "5xx"),
          List.of("OK", "Internal", "Unavailable", "Unknown"),
          List.of("SUCCESS", "SERVER_ERROR"));

  /** The requests that a matcher selects. */
  enum Outcome {
    SUCCESS,
    FAILURE,
    ANY
  }

  private Selectors() {}

  static boolean accepts(List<LabelMatcher> matchers, String label, String value) {
    for (LabelMatcher each : matchers) {
      if (each.name().equals(label) && !each.matches(value)) {
        return false;
      }
    }
    return true;
  }

  static Optional<String> fixedValue(List<LabelMatcher> matchers, String label) {
    return matchers.stream()
        .filter(each -> each.name().equals(label) && each.kind() == LabelMatcher.Kind.EQUAL)
        .map(LabelMatcher::value)
        .findFirst();
  }

  /** Whether every series that passes the matchers also passes another one. */
  static boolean implies(List<LabelMatcher> matchers, LabelMatcher other) {
    return (other.kind() == LabelMatcher.Kind.MATCH && other.value().equals(".*"))
        || matchers.contains(other)
        || matchers.stream()
            .filter(each -> each.name().equals(other.name()))
            .map(LabelMatcher::listedValues)
            .anyMatch(values -> !values.isEmpty() && values.stream().allMatch(other::matches));
  }

  /** Whether no series can pass both matchers. */
  static boolean contradict(LabelMatcher one, LabelMatcher other) {
    return one.name().equals(other.name()) && (excludes(one, other) || excludes(other, one));
  }

  private static boolean excludes(LabelMatcher one, LabelMatcher other) {
    List<String> values = one.listedValues();
    return values.isEmpty()
        ? one.kind() == LabelMatcher.Kind.MATCH
            && other.kind() == LabelMatcher.Kind.NO_MATCH
            && one.value().equals(other.value())
        : values.stream().noneMatch(other::matches);
  }

  static boolean isOnStatus(LabelMatcher matcher) {
    return STATUS_LABEL.matcher(matcher.name()).matches();
  }

  static Outcome outcome(LabelMatcher matcher) {
    if (isOnStatus(matcher)) {
      for (List<String> notation : STATUSES) {
        boolean succeeds = matcher.matches(notation.get(0));
        if (succeeds != notation.stream().skip(1).anyMatch(matcher::matches)) {
          return succeeds ? Outcome.SUCCESS : Outcome.FAILURE;
        }
      }
    }
    return Outcome.ANY;
  }

  /** Whether the matchers accept a status of an HTTP class, such as 5 for 5xx, and no success. */
  static boolean selectsClass(List<LabelMatcher> matchers, int digit) {
    List<String> values =
        new ArrayList<>(
            List.of(digit + "xx", digit + "XX", digit == 4 ? "CLIENT_ERROR" : "SERVER_ERROR"));
    IntStream.range(0, 100).forEach(each -> values.add(String.valueOf(100 * digit + each)));
    return matchers.stream()
        .map(LabelMatcher::name)
        .filter(STATUS_LABEL.asMatchPredicate())
        .filter(name -> STATUSES.stream().noneMatch(each -> accepts(matchers, name, each.get(0))))
        .anyMatch(name -> values.stream().anyMatch(each -> accepts(matchers, name, each)));
  }

  static boolean selectsFailures(List<LabelMatcher> matchers) {
    return matchers.stream().anyMatch(each -> outcome(each) == Outcome.FAILURE);
  }
}
