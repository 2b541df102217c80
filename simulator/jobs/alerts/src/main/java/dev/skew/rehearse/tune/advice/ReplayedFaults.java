package dev.skew.rehearse.tune.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.List;
import java.util.Optional;

/** Judges which alerts a finished run has exercised, by the catalog faults in its timeline. */
public record ReplayedFaults(Monitoring run, Adoption adoption, List<ApplicableFault> faults) {
  /** The series of a value that appear after a time, or whose spread then more than doubles. */
  private static final String MOVED =
      """
      max_over_time(abs(%1$s)[%2$sms:5s]) > 0 unless
        max_over_time((%1$s)[%2$sms:5s]) - min_over_time((%1$s)[%2$sms:5s]) <= 1e-9 + 2 *
        (max_over_time((%1$s)[%2$sms:5s] offset %3$sms) - min_over_time((%1$s)[%2$sms:5s] offset %3$sms))""";

  /** Takes the scenario of the run without the routine entries of its timeline. */
  public static ReplayedFaults of(Monitoring run, Scenario replay) {
    Scenario system = replay.withTimeline(List.of());
    Adoption adoption = Adoption.onSystem(run.ruleGroups(), List.of(), system, false);
    return new ReplayedFaults(run, adoption, ApplicableFaults.injectedBy(replay));
  }

  /** Whether an alert watches a fault that harms users only in the end, such as a filling disk. */
  public boolean watchesSlowCause(Rule.Alerting rule) {
    var slow = faults.stream().filter(each -> !each.entry().risk().isEmpty());
    var uses = slow.flatMap(each -> each.fault().use().stream());
    return uses.anyMatch(use -> aiming(rule).fits(use.aims()));
  }

  /** Why the silence of an alert between two times proves nothing; empty if it was exercised. */
  public Optional<String> whyNotExercised(Rule.Alerting rule, long faultNanos, long endNanos) {
    AdoptedAlert alert = adoption.of(rule);
    var own = faults.stream().filter(SystemAims.canAimAt(alert)).map(ApplicableFault::fault);
    String unaimed = String.join(", ", aiming(rule).unaimed(own.toList()));
    if (!unaimed.isEmpty()) {
      return Optional.of("no replayed fault is aimed at " + unaimed);
    }
    var value = Threshold.in(rule.expression()).map(each -> PromqlEngine.format(each.measured()));
    return value.map(List::of).orElse(List.copyOf(alert.metrics())).stream()
            .anyMatch(each -> moves(each, faultNanos, endNanos))
        ? Optional.empty()
        : Optional.of("the replay did not move " + String.join(", ", alert.metrics()));
  }

  private Aiming aiming(Rule.Alerting rule) {
    var bindings = adoption.profile().metrics().allBindings(run.scenario().model());
    return new Aiming(adoption.of(rule), bindings, "");
  }

  private boolean moves(String value, long faultNanos, long endNanos) {
    long end = run.millisAt(endNanos);
    String query =
        MOVED.formatted(value, endNanos / 1_000_000, (endNanos - faultNanos) / 1_000_000);
    PromqlEngine engine = run.engine();
    try {
      return !engine.range(engine.parse(query), run.series(), end, end, 1).series().isEmpty();
    } catch (PromqlException e) {
      return false; // the query failed, so no movement is known
    }
  }
}
