package dev.skew.rehearse.adopt;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.monitor.Stack;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the stack of the application that a set of alerts is about. */
final class StackChoice {

  private StackChoice() {}

  /**
   * The stack that the most alerts show. Infrastructure has metrics such as {@code go_goroutines}
   * too, so those count only if they are selected like a metric of the application.
   */
  static Optional<Stack.Match> of(List<AdoptedAlert> alerts) {
    Set<LabelMatcher> ofApplication = new HashSet<>(); // never iterated
    alerts.stream()
        .filter(StackChoice::readsSignal)
        .flatMap(StackChoice::names)
        .forEach(ofApplication::add);
    List<Set<String>> metrics =
        alerts.stream()
            .filter(
                each ->
                    readsSignal(each)
                        || names(each).anyMatch(ofApplication::contains)
                        || Stack.ALL.stream()
                            .flatMap(stack -> stack.matchMetrics(each.metrics()).stream())
                            .anyMatch(match -> match.strength() != Stack.Strength.SUGGESTS))
            .map(AdoptedAlert::metrics)
            .toList();
    List<String> all = metrics.stream().flatMap(Set::stream).distinct().toList();
    return Stack.ALL.stream()
        .flatMap(each -> each.matchMetrics(all).stream())
        .filter(Stack.Match::isEnough)
        .max(
            Comparator.comparing(
                    (Stack.Match match) ->
                        metrics.stream()
                            .filter(each -> match.stack().matchMetrics(each).isPresent())
                            .count())
                .thenComparing(Stack.Match::strength, Comparator.reverseOrder()));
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
