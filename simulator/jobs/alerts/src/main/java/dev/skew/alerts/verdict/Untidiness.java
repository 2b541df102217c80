package dev.skew.alerts.verdict;

import dev.skew.alerts.trial.AimedEvent;
import dev.skew.alerts.trial.FiringPeriod;
import dev.skew.alerts.trial.RuleRuns;
import dev.skew.alerts.trial.TrialOutcome;
import dev.skew.alerts.trial.TuningTrial;
import dev.skew.rehearse.tune.CatalogEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What an alert did in the routine events of the catalogs, and where it failed to evaluate. */
record Untidiness(RuleRuns rule) {

  /** The events that fired it, as in {@code when a node is in maintenance (node-maintenance)}. */
  String firings() {
    return describe(each -> true, false);
  }

  /** Those of them that never end, and kept it firing. */
  String standing() {
    return describe(each -> each.source().isStanding(), true);
  }

  /** Whether it fired in one that no setting keeps it from. */
  boolean showsLogicError() {
    return fired(false).stream()
        .anyMatch(each -> each.source().blame() == CatalogEvent.Blame.LOGIC);
  }

  List<String> names() {
    return fired(false).stream().map(each -> each.source().name()).toList();
  }

  private String describe(Predicate<AimedEvent> filter, boolean toTheEnd) {
    return fired(toTheEnd).stream()
        .filter(filter)
        .map(Untidiness::when)
        .distinct()
        .collect(Collectors.joining(", and "));
  }

  private List<AimedEvent> fired(boolean toTheEnd) {
    return rule.outcomes().stream()
        .filter(
            run ->
                rule.alarms(run).stream()
                    .anyMatch(
                        alarm ->
                            isCaused(run, alarm)
                                && (!toTheEnd || alarm.isFiringAt(run.durationMillis()))))
        .flatMap(run -> aimed(run).stream())
        .toList();
  }

  private static boolean isCaused(TrialOutcome run, FiringPeriod alarm) {
    return run.event().filter(each -> alarm.activeMillis() >= each.fromMillis()).isPresent();
  }

  /** The error in the most ordinary run that had one, with the kind of that run. */
  Optional<String> failure() {
    return rule.outcomes().stream()
        .filter(run -> rule.in(run).failure().isPresent())
        .min(
            Comparator.comparingInt(
                run ->
                    run.isIdle()
                        ? 0
                        : aimed(run).isPresent() ? 1 : run.event().isPresent() ? 2 : 3))
        .map(run -> occasion(run) + ": " + brief(rule.in(run).failure().orElseThrow()));
  }

  private static String occasion(TrialOutcome run) {
    return run.isIdle()
        ? "on a healthy system"
        : aimed(run)
            .map(Untidiness::when)
            .orElseGet(() -> "during " + run.trial().orElseThrow().label());
  }

  /** Prometheus lists the series that collide, with all their labels. */
  private static String brief(String error) {
    return error.replaceFirst(
        "(?s)(found duplicate series) for the match group .*? (on the \\w+ hand-side).*",
        "$1 $2 of a match");
  }

  private static Optional<AimedEvent> aimed(TrialOutcome run) {
    return run.event().flatMap(TuningTrial.Event::aimed);
  }

  private static String when(AimedEvent event) {
    return "when %s (%s)".formatted(event.fault().description(), event.source().name());
  }
}
