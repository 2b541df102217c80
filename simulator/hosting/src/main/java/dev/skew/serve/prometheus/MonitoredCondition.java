package dev.skew.serve.prometheus;

import dev.skew.observe.alert.Downtime;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlException;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.CheckResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A condition on the monitoring of a run, which is evaluated at the run's current time. */
public interface MonitoredCondition {

  Monitoring monitoring();

  /** The expressions that decide it: a query, or those of the rules of an alert. */
  List<Expr> expressions();

  /**
   * Evaluates it, without asking whether the result reflects the system.
   *
   * @throws PromqlException if the evaluation fails
   */
  boolean isTrue(long nowNanos);

  /** Why it is not true, for people; can be empty. */
  String explain(long nowNanos);

  /** The alerts that it waits to fire or to resolve. */
  List<AlertCondition> alerts();

  /** Judges a condition that is true by the rules of an expectation on the same series. */
  default CheckResult confirm(long nowNanos) {
    if (monitoring()
        .downtime()
        .isDown(Downtime.Server.PROMETHEUS, monitoring().millisAt(nowNanos))) {
      return CheckResult.notTested("not tested: Prometheus is stopped", "start it first");
    }
    boolean needsEvidence = ModelFeature.EVIDENCE_FOR_RESULTS.isIn(monitoring().scenario().model());
    Optional<CheckResult> standing =
        alerts().stream()
            .filter(alert -> needsEvidence && alert.whileFiring() && alert.isTrue(nowNanos))
            .flatMap(alert -> alert.whyUnrelatedToFaults().stream())
            .map(reason -> CheckResult.inconclusive(reason, "correct its rule, or wait earlier"))
            .findFirst();
    return RuleCoverage.whyUntestable(coverage(nowNanos))
        .map(reason -> CheckResult.notTested("not tested: " + reason))
        .or(() -> standing)
        .orElseGet(() -> CheckResult.of(true, 1, "the condition holds"));
  }

  /** Why a confirmed condition may still mislead; empty if there is no reason. */
  default String doubt(long nowNanos) {
    return Stream.concat(
            coverage(nowNanos).stream()
                .flatMap(each -> each.gaps().stream())
                .map(gap -> "a selector has never matched: " + gap.message()),
            alerts().stream().flatMap(alert -> alert.whyUnrelatedToFaults().stream()))
        .map(reason -> "it holds, but " + reason)
        .findFirst()
        .orElse("");
  }

  private List<RuleCoverage> coverage(long nowNanos) {
    SelectorCoverage coverage = RunCoverage.of(monitoring(), nowNanos);
    return expressions().stream().map(coverage::of).toList();
  }
}
