package dev.skew.alerts.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Judges which alerts a finished run has exercised, by the catalog faults in its timeline. */
public record ReplayedFaults(Monitoring run, Adoption adoption, List<ApplicableFault> faults) {
  private static final long MIN_STEP_MILLIS = 5_000;

  /** Few enough for the limit of a range query. */
  private static final int MAX_STEPS = 10_000;

  /** Smaller differences are rounding errors. */
  private static final double EPSILON = 1e-9;

  /** Takes the scenario of the run without the routine entries of its timeline. */
  public static ReplayedFaults of(Monitoring run, Scenario replay) {
    Scenario system = replay.withTimeline(List.of());
    Adoption adoption = Adoption.onSystem(run.ruleGroups(), List.of(), system, false);
    return new ReplayedFaults(run, adoption, ApplicableFaults.injectedBy(replay));
  }

  /** Whether an alert watches a fault that harms users only in the end, such as a filling disk. */
  public boolean watchesSlowCause(Rule.Alerting rule) {
    Aiming aiming = aiming(rule);
    return faults.stream()
        .filter(each -> !each.entry().risk().isEmpty())
        .flatMap(each -> each.fault().use().stream())
        .anyMatch(use -> aiming.fits(use.aims()));
  }

  /** Why the silence of an alert between two times proves nothing; empty if it was exercised. */
  public Optional<String> whyUntested(Rule.Alerting rule, long faultNanos, long endNanos) {
    AdoptedAlert alert = adoption.of(rule);
    List<PlannedFault> candidates =
        faults.stream().filter(SystemAims.canAimAt(alert)).map(ApplicableFault::fault).toList();
    Set<String> unaimed = aiming(rule).unaimed(candidates);
    if (!unaimed.isEmpty()) {
      return Optional.of(
          "not exercised: no replayed fault is aimed at " + String.join(", ", unaimed));
    }
    try {
      for (Expr value : watchedValues(alert)) {
        if (moves(value, run.millisAt(faultNanos), run.millisAt(endNanos))) {
          return Optional.empty();
        }
      }
    } catch (PromqlException e) {
      return Optional.of("the query for its value failed: " + e.getMessage());
    }
    return Optional.of(
        "not exercised: the replay did not move " + String.join(", ", alert.metrics()));
  }

  private Aiming aiming(Rule.Alerting rule) {
    return new Aiming(
        adoption.of(rule), adoption.profile().metrics().allBindings(run.scenario().model()), "");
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

  /** Compares the whole run with an equally long time before the fault, which may be history. */
  private boolean moves(Expr value, long faultMillis, long endMillis) throws PromqlException {
    long runMillis = endMillis - run.millisAt(0);
    Map<Labels, Extremes> before = extremes(value, faultMillis - runMillis, faultMillis);
    return extremes(value, endMillis - runMillis, endMillis).entrySet().stream()
        .anyMatch(each -> each.getValue().exceeds(before.get(each.getKey())));
  }

  /** By series, without those that are never a number. */
  private Map<Labels, Extremes> extremes(Expr value, long fromMillis, long toMillis)
      throws PromqlException {
    long step = Math.max(MIN_STEP_MILLIS, (toMillis - fromMillis) / MAX_STEPS);
    Map<Labels, Extremes> all = new LinkedHashMap<>();
    for (PromqlResult.Points series :
        run.engine().range(value, run.series(), fromMillis, toMillis, step).series()) {
      DoubleSummaryStatistics values =
          series.samples().values().filter(each -> !Double.isNaN(each)).summaryStatistics();
      if (values.getCount() > 0) {
        all.put(series.labels(), new Extremes(values.getMin(), values.getMax()));
      }
    }
    return all;
  }

  private record Extremes(double min, double max) {

    /** Whether the series is new and not always zero, or its spread has more than doubled. */
    boolean exceeds(@Nullable Extremes before) {
      if (before == null) {
        return min != 0 || max != 0;
      }
      return max - min > 2 * (before.max - before.min) + EPSILON;
    }
  }
}
