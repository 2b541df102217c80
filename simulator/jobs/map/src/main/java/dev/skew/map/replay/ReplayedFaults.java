package dev.skew.map.replay;

import dev.skew.judge.evidence.Evidence;
import dev.skew.map.plan.Aiming;
import dev.skew.map.plan.SystemAims;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExporterMetrics;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.time.TimeRange;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.adopt.Reading;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Replayed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.Causes;
import dev.skew.rehearse.tune.InjectedCommands;
import dev.skew.rehearse.tune.rule.Threshold;
import dev.skew.rehearse.tune.rule.Trend;
import dev.skew.rehearse.tune.rule.Triggers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Judges which alerts the replay of an incident has exercised. An alert that stayed silent has
 * missed the incident only if a replayed fault is aimed at each of its selectors or is seen to
 * lower it, and the value that it watches has moved. It has also missed it if it reads only flags
 * of something whose state the cause changes.
 *
 * @param faults the catalog faults that are in the timeline of the replay
 */
public record ReplayedFaults(Monitoring run, Adoption adoption, List<ApplicableFault> faults) {

  /** Takes the scenario of the run without the routine entries of its timeline. */
  public static ReplayedFaults of(Monitoring run, Scenario replay) {
    Scenario system = replay.withTimeline(List.of());
    Adoption adoption = Adoption.onSystem(run.ruleGroups(), List.of(), system, /* adopts= */ false);
    // A cause that states no aims would count as aimed at all series of its component.
    InjectedCommands injected = new InjectedCommands(replay.timeline());
    Stream<ApplicableFault> causes =
        new Causes(system)
            .faults(each -> each.use().isPresent()).stream()
                .filter(each -> injected.include(each.fault().command(), each.component()));
    List<ApplicableFault> faults =
        Stream.concat(ApplicableFaults.injectedBy(replay).stream(), causes).distinct().toList();
    return new ReplayedFaults(run, adoption, faults);
  }

  /** Whether an alert watches a fault that harms users only in the end, such as a filling disk. */
  public boolean watchesSlowCause(Rule.Alerting rule) {
    Aiming aiming = aiming(rule);
    return faults.stream()
        .filter(each -> each.entry().risk().isPresent())
        .flatMap(each -> each.fault().use().stream())
        .anyMatch(use -> aiming.fits(use.aims()));
  }

  /** Why the silence of an alert between two times proves nothing; empty if it was exercised. */
  public Optional<String> whyUntested(Rule.Alerting rule, long faultNanos, long endNanos) {
    TimeRange range = new TimeRange(run.millisAt(0), run.millisAt(endNanos));
    Evidence replay = Evidence.ofFault(run.series(), range, run.millisAt(faultNanos));
    ReplayedValues values = new ReplayedValues(replay, run.engine());
    try {
      AdoptedAlert alert = adoption.of(rule);
      Optional<String> reason = whyNotExercised(alert, values);
      return reason.isEmpty() || watchesOtherStateOfAffected(alert, values)
          ? Optional.empty()
          : reason.map(each -> withDowntime(each, values));
    } catch (PromqlException e) {
      return Optional.of("the query for its value failed: " + e.getMessage());
    }
  }

  /**
   * Whether an alert reads only flags of something whose state the replayed cause changes. Such a
   * flag does not depend on the size of a fault or on the load, so the run shows that this cause
   * leaves it alone. A flag at which no fault of the catalogs is aimed may not be simulated.
   */
  private boolean watchesOtherStateOfAffected(AdoptedAlert alert, ReplayedValues values)
      throws PromqlException {
    if (!run.scenario().replay().equals(Optional.of(Replayed.CAUSE))
        || alert.readings().isEmpty()) {
      return false;
    }
    for (Reading reading : alert.readings()) {
      if (!hasChangedSibling(reading, values)) {
        return false;
      }
    }
    List<ApplicableFault> possible = ApplicableFaults.of(adoption.system().orElseThrow()).faults();
    return aiming(alert.rule()).unaimed(SystemAims.candidatesFor(alert, possible)).isEmpty();
  }

  /** A sibling is another flag of the same exporter, with the same labels. */
  private static boolean hasChangedSibling(Reading reading, ReplayedValues values)
      throws PromqlException {
    String metric = reading.selector().metric();
    if (!ExporterMetrics.isFlag(metric)) {
      return false;
    }
    String prefix = metric.split("_", 2)[0] + "_";
    for (String other : ExporterMetrics.CURRENT) {
      boolean isSibling =
          other.startsWith(prefix) && !other.equals(metric) && ExporterMetrics.isFlag(other);
      if (isSibling && values.sharesObjectWithChange(reading.selector(), other)) {
        return true;
      }
    }
    return false;
  }

  private String withDowntime(String reason, ReplayedValues values) {
    Downtime.Server prometheus = Downtime.Server.PROMETHEUS;
    if (run.downtime().isDown(prometheus, values.endMillis())) {
      return "Prometheus is down during the incident, so it evaluates no rule";
    }
    return run.downtime().isDownWithin(prometheus, values.faultMillis(), values.endMillis())
        ? "Prometheus is down for a part of the replay, and apart from that, " + reason
        : "not exercised: " + reason;
  }

  private Optional<String> whyNotExercised(AdoptedAlert alert, ReplayedValues values)
      throws PromqlException {
    Set<String> unaimed =
        new TreeSet<>(aiming(alert.rule()).unaimed(SystemAims.candidatesFor(alert, faults)));
    Set<String> lowered = lowered(alert, unaimed, values);
    unaimed.removeAll(lowered);
    if (!unaimed.isEmpty()) {
      String seen =
          lowered.isEmpty()
              ? ""
              : "the replay lowers %s, but ".formatted(String.join(", ", lowered));
      return Optional.of(seen + whyUnaffected(alert, unaimed, values));
    }

    for (Expr value : watchedValues(alert)) {
      if (values.moves(value) || values.leavesLevel(value)) {
        return Optional.empty();
      }
    }
    return Optional.of("the replay did not move " + String.join(", ", alert.metrics()));
  }

  /**
   * The given selectors that the replay lowers, unless the alert waits for a rise. The catalogs
   * name only the series for which a fault is the best test, and a command need not be in them.
   */
  private static Set<String> lowered(
      AdoptedAlert alert, Set<String> selectors, ReplayedValues values) throws PromqlException {
    Set<String> lowered = new TreeSet<>();
    for (Triggers.Trigger trigger : Triggers.of(alert.rule(), alert.groups())) {
      String selector = PromqlEngine.format(trigger.selector());
      boolean noticesFall =
          List.of(Trend.FALLS, Trend.DIFFERS, Trend.NONE).contains(trigger.trend());
      if (noticesFall && selectors.contains(selector) && values.drops(trigger.selector())) {
        lowered.add(selector);
      }
    }
    return lowered;
  }

  private String whyUnaffected(AdoptedAlert alert, Set<String> unaimed, ReplayedValues values)
      throws PromqlException {
    for (Expr value : watchedValues(alert)) {
      if (values.vanishes(value)) {
        return "the alert has no value during the fault, because series that it reads are missing";
      }
    }
    return "no replayed fault is aimed at " + String.join(", ", unaimed);
  }

  private Aiming aiming(Rule.Alerting rule) {
    return new Aiming(
        adoption.of(rule), adoption.profile().metrics().allBindings(run.scenario().model()));
  }

  /** What an alert compares with its threshold or, if it has none, the metrics that it reads. */
  private List<Expr> watchedValues(AdoptedAlert alert) throws PromqlException {
    Optional<Threshold> threshold = Threshold.in(alert.rule().expression());
    if (threshold.isPresent()) {
      return List.of(threshold.get().measured());
    }
    List<Expr> metrics = new ArrayList<>();
    for (String name : alert.metrics()) {
      metrics.add(run.engine().parse(name));
    }
    return metrics;
  }
}
