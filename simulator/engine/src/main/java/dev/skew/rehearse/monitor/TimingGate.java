package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.Downtime;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.meter.FaultStarts;
import dev.skew.rehearse.meter.FaultStarts.HealthyTimes;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Condition;
import dev.skew.rehearse.simulation.Alarm;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
      return count > 0 ? whyUnrelated(alert) : Optional.empty();
    }
    if (count == 0 && timing.isFiringAt(alert, fromNanos)) {
      return Optional.of(
          Caveat.inconclusive(
              "it was already firing when the window started, and only new firings count",
              "start the window earlier, or expect the metric ALERTS"));
    }
    return isStoppedSince(fromNanos)
        ? Optional.of(Caveat.note("partly tested: Prometheus was stopped in the window"))
        : Optional.empty();
  }

  /** Checks an expectation on the number of alerts that page in the window. */
  Optional<Caveat> alertsPaged(Condition condition, List<Alarm> pages) {
    List<String> paged = AlertTiming.alertsPaged(pages, fromNanos, toNanos);
    List<Caveat> unrelated = paged.stream().flatMap(alert -> whyUnrelated(alert).stream()).toList();
    return unrelated.stream()
        .findFirst()
        .filter(any -> !condition.holds(paged.size() - unrelated.size()));
  }

  /** Checks the pages that end the unpaged time of outages, and says which ones are left out. */
  Optional<Caveat> unpagedOutage(List<Alarm> pages) {
    AlertTiming timing = new AlertTiming(monitoring);
    Set<String> standing = timing.standingAlerts();
    List<String> paged = AlertTiming.alertsPaged(pages, 0, toNanos);
    Optional<Caveat> leftOut =
        paged.stream()
            .filter(standing::contains)
            .findFirst()
            .map(alert -> Caveat.note(precedesFaults(alert) + ", so its pages do not count"));
    return paged.stream()
        .filter(any -> fromNanos < monitoring.cluster().faultStarts().lastEndNanos().orElse(0))
        .filter(alert -> !standing.contains(alert) && timing.wasNeverInactive(alert))
        .findFirst()
        .map(TimingGate::neverInactive)
        .or(() -> leftOut);
  }

  /** Checks an expectation on a query, which reads stale samples while Prometheus is stopped. */
  Optional<Caveat> metric(Expr query, Condition condition, Expectation.Edge edge) {
    boolean readsStaleSamples =
        switch (edge) {
          case END -> isStoppedSince(toNanos);
          case ALWAYS -> isStoppedSince(fromNanos);
          case ANY -> isStoppedAt(fromNanos) && isStoppedAt(toNanos);
        };
    if (readsStaleSamples) {
      return Optional.of(
          Caveat.inconclusive(
              "Prometheus was stopped, so the query read old samples",
              "move the window, or expect a measure"));
    }
    return new VanishedSeries(monitoring, fromNanos, toNanos).caveat(query, condition, edge);
  }

  /**
   * Why the firing of an alert in the window is no reaction to the faults; empty if it can be one.
   * A window that ends before the first fault is about what the scenario's settings cause.
   */
  private Optional<Caveat> whyUnrelated(String alert) {
    FaultStarts faults = monitoring.cluster().faultStarts();
    if (faults.healthyTimes().map(HealthyTimes::secondNanos).orElse(toNanos) >= toNanos) {
      return Optional.empty();
    }
    AlertTiming timing = new AlertTiming(monitoring);
    if (timing.standingAlerts().contains(alert)) {
      return Optional.of(Caveat.inconclusive(precedesFaults(alert), CORRECT_RULE));
    }
    if (!timing.firesWithin(alert, faults.firstNanos().orElse(0), toNanos)) {
      return Optional.of(
          Caveat.inconclusive(alert + " fired only before the first fault", CORRECT_RULE));
    }
    return timing.wasNeverInactive(alert) ? Optional.of(neverInactive(alert)) : Optional.empty();
  }

  private static Caveat neverInactive(String alert) {
    return Caveat.inconclusive(
        alert + " was active from its first evaluation until after the faults had ended",
        "correct its rule, or start the first fault later");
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
