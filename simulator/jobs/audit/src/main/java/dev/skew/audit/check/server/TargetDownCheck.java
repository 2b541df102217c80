package dev.skew.audit.check.server;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.live.RunningPrometheus;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports the targets whose last scrape failed. */
record TargetDownCheck(CheckInfo info) implements ServerCheck {
  private static final int MAX_ERRORS = 3;

  @Override
  public List<AuditFinding> examine(LiveAlerts alerts) {

    Origin origin = alerts.server().origin();
    List<AuditFinding> findings = new ArrayList<>();
    Map<String, List<RunningPrometheus.TargetHealth>> byJob =
        alerts.server().state().health().stream()
            .collect(
                Collectors.groupingBy(
                    RunningPrometheus.TargetHealth::job, TreeMap::new, Collectors.toList()));
    byJob.forEach(
        (job, targets) -> {
          List<String> errors =
              targets.stream().flatMap(each -> each.error().stream()).sorted().toList();
          if (!errors.isEmpty()) {
            findings.add(
                info.warning(
                        origin,
                        "the job " + job + " has a target that is down",
                        "repair the target or its address, or remove it")
                    .affecting(errors.size() == targets.size() ? readersOf(job, alerts) : List.of())
                    .because(
                        errors.stream().distinct().limit(MAX_ERRORS).map(origin::says).toList()));
          }
        });
    return findings;
  }

  private static List<AlertName> readersOf(String job, LiveAlerts alerts) {
    return alerts.traces().stream()
        .filter(
            trace ->
                ExprTrees.walk(trace.rule().expression(), VectorSelector.class)
                    .filter(each -> !ScrapeConfig.isOfScrape(each.metric()))
                    .flatMap(each -> each.matchers().stream())
                    .anyMatch(
                        each ->
                            each.name().equals("job") && !each.isNegated() && each.matches(job)))
        .map(Trace::alert)
        .toList();
  }
}
