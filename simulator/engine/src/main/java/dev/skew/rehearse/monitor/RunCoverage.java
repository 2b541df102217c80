package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Selector coverage of simulated runs. */
public final class RunCoverage {

  private RunCoverage() {}

  /** Analyzes rules against a run. They need not be the rules that the run evaluated. */
  public static SelectorCoverage of(Monitoring monitoring, List<RuleGroup> groups, long nowNanos) {
    return new SelectorCoverage(
        groups,
        series(monitoring),
        scrapeMillisByJob(monitoring.scenario()),
        monitoring.profile().mode(),
        monitoring.scenario().history().plusNanos(nowNanos).toMillis());
  }

  /** Analyzes the rules that a run has evaluated, and queries that read them. */
  public static SelectorCoverage of(Monitoring monitoring, long nowNanos) {
    return of(monitoring, monitoring.ruleGroups(), nowNanos);
  }

  /** The shortest scrape interval for each value of the {@code job} label. */
  public static Map<String, Long> scrapeMillisByJob(Scenario scenario) {
    return scrapeMillisByJob(DiscoveredTarget.of(scenario), scenario.monitoring());
  }

  static Map<String, Long> scrapeMillisByJob(
      List<DiscoveredTarget> targets, MonitoringProfile profile) {
    Map<String, Long> intervals = new TreeMap<>();
    for (DiscoveredTarget target : targets) {
      target
          .resolveIfValid(profile)
          .ifPresent(
              each ->
                  intervals.merge(
                      each.labels().get("job"),
                      TimeUnit.NANOSECONDS.toMillis(each.config().intervalNanos()),
                      Math::min));
    }
    return intervals;
  }

  /** The series stored so far, and those that its targets export only during a failure. */
  public static List<Labels> series(Monitoring monitoring) {
    List<Labels> all = new ArrayList<>();
    monitoring
        .series()
        .select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE)
        .forEach(each -> all.add(each.labels()));
    monitoring.listed().forEach(each -> all.addAll(monitoring.failureSeries(each, metric -> true)));
    return all;
  }
}
