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
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges which alerts the replay of an incident has exercised. An alert that stayed silent has
 * missed the incident only if a replayed fault is aimed at each of its selectors, and the value
 * that it watches has moved.
 *
 * @param faults the catalog faults that are in the timeline of the replay
 */
public record ReplayedFaults(Monitoring run, Adoption adoption, List<ApplicableFault> faults) {
  private static final long MIN_STEP_MILLIS = 5_000;

  /** Keeps a range query below its limit of points. */
  private static final int MAX_STEPS = 10_000;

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
        .filter(each -> each.entry().risk().isPresent())
        .flatMap(each -> each.fault().use().stream())
        .anyMatch(use -> aiming.fits(use.aims()));
  }

  /** Why the silence of an alert between two times proves nothing; empty if it was exercised. */
  public Optional<String> whyUntested(Rule.Alerting rule, long faultNanos, long endNanos) {
    AdoptedAlert alert = adoption.of(rule);
    Set<String> unaimed = aiming(rule).unaimed(SystemAims.candidatesFor(alert, faults));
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

  /** Compares the whole run with an equally long time before the fault, which may be history. */
  private boolean moves(Expr value, long faultMillis, long endMillis) throws PromqlException {
    long startMillis = run.millisAt(0);
    long lengthMillis = endMillis - startMillis;
    Map<Labels, ValueRange> healthy =
        rangesBySeries(value, faultMillis - lengthMillis, faultMillis);
    Map<Labels, ValueRange> replayed = rangesBySeries(value, startMillis, endMillis);
    return replayed.entrySet().stream()
        .anyMatch(series -> series.getValue().hasMovedFrom(healthy.get(series.getKey())));
  }

  private Map<Labels, ValueRange> rangesBySeries(Expr value, long fromMillis, long toMillis)
      throws PromqlException {
    long stepMillis = Math.max(MIN_STEP_MILLIS, (toMillis - fromMillis) / MAX_STEPS);
    Map<Labels, ValueRange> ranges = new LinkedHashMap<>();
    for (PromqlResult.Points series :
        run.engine().range(value, run.series(), fromMillis, toMillis, stepMillis).series()) {
      ValueRange.of(series.samples().values())
          .ifPresent(range -> ranges.put(series.labels(), range));
    }
    return ranges;
  }
}
