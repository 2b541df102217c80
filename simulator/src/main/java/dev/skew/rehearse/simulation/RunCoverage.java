package dev.skew.rehearse.simulation;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Selector coverage of simulated runs. */
public final class RunCoverage {

  private RunCoverage() {}

  /** Analyzes rules against a run. They need not be the rules that the run evaluated. */
  public static SelectorCoverage of(Monitoring monitoring, List<RuleGroup> groups) {
    return new SelectorCoverage(groups, series(monitoring));
  }

  /** The series stored so far, and those that its targets export only during a failure. */
  public static List<Labels> series(Monitoring monitoring) {
    List<Labels> all = new ArrayList<>();
    monitoring
        .series()
        .select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE)
        .forEach(each -> all.add(each.labels()));
    all.addAll(
        monitoring.relabeled(
            target ->
                FailureSeries.of(
                    ScrapeJob.valueOf(target.get("job").toUpperCase(Locale.ROOT)),
                    monitoring.scenario(),
                    target.get("instance").split(":", 2)[0])));
    return all;
  }
}
