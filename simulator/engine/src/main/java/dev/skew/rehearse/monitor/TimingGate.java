package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.Downtime;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Condition;
import dev.skew.rehearse.simulation.Alarm;
import java.util.List;
import java.util.Optional;

/**
 * Keeps an expectation from being met by an alert that fires whatever happens, or by the stale
 * samples of a Prometheus that is stopped.
 */
record TimingGate(Monitoring monitoring, long fromNanos, long toNanos) {

  private static final String CORRECT_RULE =
      "correct its rule, or end the window before that fault if you expect this";

  /** Checks an expectation on the number of times that an alert starts to fire. */
  Optional<Caveat> alert(String alert, Condition condition, double count) {
    AlertTiming timing = new AlertTiming(monitoring);
    if (!condition.holds(0)) {
      return Optional.of(Caveat.inconclusive(precedesFaults(alert), CORRECT_RULE))
          .filter(caveat -> isStanding(alert) && !condition.holds(count - 1));
    }
    if (count == 0 && timing.isFiringAt(alert, fromNanos)) {
      return Optional.of(
          Caveat.inconclusive(
              "it was already firing when the window started, and only new firings count",
              "start the window earlier, or expect the metric ALERTS"));
    }
    return Optional.of(Caveat.note("partly tested: Prometheus was stopped in the window"))
        .filter(caveat -> isStoppedSince(fromNanos));
  }

  /** Checks an expectation on the number of alerts that page in the window. */
  Optional<Caveat> alertsPaged(Condition condition, List<Alarm> pages) {
    List<String> paged =
        pages.stream()
            .filter(each -> fromNanos <= each.fromNanos() && each.fromNanos() <= toNanos)
            .map(Alarm::alert)
            .distinct()
            .toList();
    List<String> standing = standingAmong(paged);
    return standing.stream()
        .findFirst()
        .filter(alert -> !condition.holds(paged.size() - standing.size()))
        .map(alert -> Caveat.inconclusive(precedesFaults(alert), CORRECT_RULE));
  }

  /** Says which pages the longest unpaged outage has left out. */
  Optional<Caveat> ignoredPages(List<Alarm> pages) {
    return standingAmong(pages.stream().map(Alarm::alert).distinct().toList()).stream()
        .findFirst()
        .map(alert -> Caveat.note(precedesFaults(alert) + ", so its pages do not count"));
  }

  /** Checks an expectation on a query, which reads stale samples while Prometheus is stopped. */
  Optional<Caveat> metric(Expectation.Edge edge) {
    boolean readsStaleSamples =
        switch (edge) {
          case END -> isStoppedSince(toNanos);
          case ALWAYS -> isStoppedSince(fromNanos);
          case ANY -> isStoppedAt(fromNanos) && isStoppedAt(toNanos);
        };
    return Optional.of(
            Caveat.inconclusive(
                "Prometheus was stopped, so the query read old samples",
                "move the window, or expect a measure"))
        .filter(caveat -> readsStaleSamples);
  }

  private List<String> standingAmong(List<String> alerts) {
    return alerts.stream().filter(this::isStanding).toList();
  }

  /** A window that ends before the first fault is about what the scenario's settings cause. */
  private boolean isStanding(String alert) {
    return monitoring.cluster().faultStarts().firstNanos().orElse(toNanos) < toNanos
        && new AlertTiming(monitoring).precedesFaults(alert);
  }

  private static String precedesFaults(String alert) {
    return alert + " was already active before the first fault";
  }

  private boolean isStoppedAt(long atNanos) {
    return monitoring.downtime().isDown(Downtime.Server.PROMETHEUS, monitoring.millisAt(atNanos));
  }

  private boolean isStoppedSince(long sinceNanos) {
    return monitoring
        .downtime()
        .isDownWithin(
            Downtime.Server.PROMETHEUS,
            monitoring.millisAt(sinceNanos),
            monitoring.millisAt(toNanos));
  }
}
