package dev.skew.rehearse.adopt;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.monitor.Stack;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the stack of the application that a set of alerts is about. */
final class StackChoice {

  private StackChoice() {}

  /** The stack that the most alerts of the application show. The stronger sign breaks a tie. */
  static Optional<Stack.Match> of(List<AdoptedAlert> alerts) {
    List<AdoptedAlert> relevant = ofApplication(alerts);
    List<String> metrics =
        relevant.stream().flatMap(alert -> alert.metrics().stream()).distinct().toList();
    Comparator<Stack.Match> byAlerts =
        Comparator.comparingLong(match -> countShowing(match.stack(), relevant));
    return matches(metrics)
        .filter(Stack.Match::isEnough)
        .max(byAlerts.thenComparing(Stack.Match::strength, Comparator.reverseOrder()));
  }

  /**
   * Infrastructure has metrics such as {@code go_goroutines} too, so an alert on those counts only
   * if it selects the same name as an alert on a signal of the application.
   */
  private static List<AdoptedAlert> ofApplication(List<AdoptedAlert> alerts) {
    Set<LabelMatcher> applicationNames =
        alerts.stream()
            .filter(StackChoice::readsSignal)
            .flatMap(StackChoice::names)
            .collect(Collectors.toSet()); // never iterated
    return alerts.stream()
        .filter(
            alert ->
                readsSignal(alert)
                    || names(alert).anyMatch(applicationNames::contains)
                    || hasUnambiguousSign(alert))
        .toList();
  }

  private static boolean hasUnambiguousSign(AdoptedAlert alert) {
    return matches(alert.metrics()).anyMatch(match -> match.strength() != Stack.Strength.SUGGESTS);
  }

  private static Stream<Stack.Match> matches(Collection<String> metrics) {
    return Stack.ALL.stream().flatMap(stack -> stack.matchMetrics(metrics).stream());
  }

  private static long countShowing(Stack stack, List<AdoptedAlert> alerts) {
    return alerts.stream().filter(alert -> stack.matchMetrics(alert.metrics()).isPresent()).count();
  }

  private static boolean readsSignal(AdoptedAlert alert) {
    return alert.readings().stream().anyMatch(each -> each.signal().isPresent());
  }

  private static Stream<LabelMatcher> names(AdoptedAlert alert) {
    return alert.trace().selections().stream()
        .flatMap(each -> each.matchers().stream())
        .filter(each -> each.name().equals("job") || LabelKinds.isApplication(each.name()));
  }
}
