package dev.skew.serve.prometheus;

import dev.skew.observe.alert.Downtime;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlException;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.simulation.CheckResult;
import java.util.List;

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

  /** Judges a condition that is true by the rules of an expectation on the same series. */
  default CheckResult confirm(long nowNanos) {
    if (monitoring()
        .downtime()
        .isDown(Downtime.Server.PROMETHEUS, monitoring().millisAt(nowNanos))) {
      return CheckResult.notTested("not tested: Prometheus is stopped", "start it first");
    }
    return RuleCoverage.whyUntestable(coverage(nowNanos))
        .map(reason -> CheckResult.notTested("not tested: " + reason))
        .orElseGet(() -> CheckResult.of(true, 1, "the condition holds"));
  }

  /** Names a selector that has never matched, beside others that have; empty if there is none. */
  default String doubt(long nowNanos) {
    return coverage(nowNanos).stream()
        .flatMap(each -> each.gaps().stream())
        .map(gap -> "it holds, but a selector has never matched: " + gap.message())
        .findFirst()
        .orElse("");
  }

  private List<RuleCoverage> coverage(long nowNanos) {
    SelectorCoverage coverage = RunCoverage.of(monitoring(), nowNanos);
    return expressions().stream().map(coverage::of).toList();
  }
}
