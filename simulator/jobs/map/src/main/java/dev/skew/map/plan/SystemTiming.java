package dev.skew.map.plan;

import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.PlanTiming;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides when the faults of a team's system start, and how long they last.
 *
 * <pre>
 * history (computed) | warm-up | fault | recovery
 * </pre>
 *
 * <p>Most alerts fire long before a fault has filled their range. The first run of a fault
 * therefore fills at most five minutes of any range, and {@code RunOrder} repeats it at greater
 * length only if that could change the result. A length of 0 means that no alert needs the fault.
 *
 * @param alerts the testable alerts of all versions of the rules
 * @param mayPage whether an alert could page
 */
public record SystemTiming(
    List<SystemAims> alerts, Predicate<Rule.Alerting> mayPage, SteadyLoad load, Model model) {

  /**
   * The part of a range that the warm-up fills with healthy data, and a first run with the fault.
   */
  private static final long SHORT_WINDOW_MILLIS = Duration.ofMinutes(5).toMillis();

  /** The time that a system gets to settle under its load. */
  private static final long STARTUP_MILLIS = Duration.ofMinutes(2).toMillis();

  /**
   * When every fault starts. In frozen models this follows the ranges of the rules, so removing one
   * rule can shift the fault against the scrapes and requests that all other rules see.
   */
  public long warmUpMillis() {
    long healthyMillis =
        ModelFeature.FIXED_WARM_UP.isIn(model)
            ? SHORT_WINDOW_MILLIS
            : Math.min(longestWindowMillis(), SHORT_WINDOW_MILLIS);
    return load.lastStart().toMillis() + STARTUP_MILLIS + PlanTiming.wholeMinutes(healthyMillis);
  }

  /** The history that fills the longest range; 0 if the warm-up does. */
  long historyMillis() {
    long window = longestWindowMillis();
    return window > SHORT_WINDOW_MILLIS ? PlanTiming.wholeMinutes(window) : 0;
  }

  private long longestWindowMillis() {
    return alerts.stream().mapToLong(alert -> alert.inputs().windowMillis()).max().orElse(0);
  }

  /** The length of the whole first run of a fault, whichever other faults are planned. */
  public Duration firstRunDuration(ApplicableFault fault) {
    return Duration.ofMillis(warmUpMillis() + firstFaultMillis(fault) + PlanTiming.RECOVERY_MILLIS);
  }

  /** How long a fault lasts in its first run. */
  long firstFaultMillis(ApplicableFault fault) {
    long millis = Math.max(fault.observedMillis(), fault.minMillis());
    for (SystemAims alert : alerts) {
      long withFullWindow = millisToNotify(alert, hitsOf(fault, alert.aimed()));
      millis = Math.max(millis, withFullWindow - deferredWindowMillis(alert));
    }
    return millis;
  }

  /** The part of an alert's range that only a repeated run fills: 25 minutes of {@code [30m]}. */
  private static long deferredWindowMillis(SystemAims alert) {
    long fullWindow = Math.min(alert.inputs().windowMillis(), PlanTiming.MAX_FAULT_WINDOW_MILLIS);
    return PlanTiming.wholeMinutes(Math.max(0, fullWindow - SHORT_WINDOW_MILLIS));
  }

  /** How long a fault must last for the selected alerts, as far as it is aimed at them. */
  public long millisForAimedAlerts(ApplicableFault fault, Predicate<Rule.Alerting> isSelected) {
    return alerts.stream()
        .filter(alert -> isSelected.test(alert.rule()))
        .mapToLong(alert -> millisToNotify(alert, hitsOf(fault, alert.aimed())))
        .max()
        .orElse(0);
  }

  /**
   * How long a fault must last for the alerts of any severity whose series it is expected to move.
   */
  public long millisForRelatedAlerts(ApplicableFault fault) {
    return alerts.stream()
        .mapToLong(alert -> millisToNotify(alert, relatedHits(fault, alert)))
        .max()
        .orElse(0);
  }

  /**
   * How long a fault must last to show that nothing pages for it. Harm to users can show in any
   * series, so an unrelated alert also gets its time, unless its {@code for} is very long.
   */
  public long millisForPagingAlerts(ApplicableFault fault) {
    long millis = 0;
    for (SystemAims alert : alerts) {
      if (mayPage.test(alert.rule())) {
        List<Aiming.Hit> hits = new ArrayList<>(relatedHits(fault, alert));
        if (alert.inputs().forMillis() <= PlanTiming.MAX_FOR_MILLIS) {
          hits.add(Aiming.Hit.immediate(fault.fault()));
        }
        millis = Math.max(millis, millisToNotify(alert, hits));
      }
    }
    return millis;
  }

  /** The upper bound of all other lengths of a fault. */
  public long longestFaultMillis(ApplicableFault fault) {
    long repeated = Math.max(millisForRelatedAlerts(fault), millisForPagingAlerts(fault));
    return Math.max(firstFaultMillis(fault), repeated);
  }

  /** Whether a plan allows a fault the time that an alert needs to fire. */
  boolean canLastLongEnough(SystemAims alert, Aiming.Hit hit) {
    return FaultSelection.excess(alert.inputs(), hit, load.requestsPerSecond()).isEmpty();
  }

  /**
   * The ways in which a fault may move the series of an alert. If the alert waits for a value to
   * grow, such as the age of a queue, any fault of a watched component may cause the same growth.
   */
  private List<Aiming.Hit> relatedHits(ApplicableFault fault, SystemAims alert) {
    List<Aiming.Hit> hits = new ArrayList<>(hitsOf(fault, alert.aimed()));
    hits.addAll(hitsOf(fault, alert.others()));
    if (alert.watched().contains(fault.component())) {
      alert.aimed().stream()
          .filter(hit -> hit.growthMillis(load.requestsPerSecond()) > 0)
          .forEach(hits::add);
    }
    return hits;
  }

  private static List<Aiming.Hit> hitsOf(ApplicableFault fault, List<Aiming.Hit> hits) {
    return hits.stream().filter(hit -> hit.fault().name().equals(fault.name())).toList();
  }

  /**
   * The time until an alert has fired and notified, for the slowest hit that a plan can wait for.
   */
  private long millisToNotify(SystemAims alert, List<Aiming.Hit> hits) {
    return hits.stream()
        .filter(hit -> canLastLongEnough(alert, hit))
        .mapToLong(
            hit ->
                PlanTiming.faultMillis(alert.inputs(), hit.delayMillis(load.requestsPerSecond())))
        .max()
        .orElse(0);
  }
}
