package dev.skew.audit.check.expression;

import dev.skew.audit.trace.Presence;
import dev.skew.audit.trace.Reliance;
import dev.skew.audit.trace.Ruler;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lower limits of the time between the samples of a server's series. */
final class ScrapeIntervals {
  /** If no file states the interval, no rule is blamed for a window that some interval fills. */
  private static final long UNSTATED_MILLIS = 1_000;

  private final Ruler ruler;
  private final boolean hasAllJobs;
  private final long shortestMillis;
  private final boolean areAllEqual;
  private final Map<String, Long> byRecord = new HashMap<>(); // never iterated
  private final Map<VectorSelector, Long> bySelector = new HashMap<>(); // never iterated
  private final Map<Part, Long> byJob = new HashMap<>(); // never iterated

  ScrapeIntervals(Ruler ruler) {
    PrometheusServer server = ruler.server();
    this.ruler = ruler;
    this.hasAllJobs =
        server.otherSources().isEmpty() && (!server.hasUnknownJobs() || server.isRunning());
    List<Long> all = server.jobs().stream().map(ScrapeIntervals::millisOf).toList();
    this.shortestMillis = hasAllJobs && !all.isEmpty() ? Collections.min(all) : UNSTATED_MILLIS;
    this.areAllEqual = all.stream().allMatch(each -> each == shortestMillis);
    server.jobs().forEach(job -> byJob.merge(job.part(), millisOf(job), Math::min));
    ruler.units().forEach(this::addRecords);
  }

  /** The interval in a template can be a stand-in for a variable. */
  private void addRecords(RuleUnit unit) {
    for (RuleGroup group : unit.rules().groups()) {
      long millis =
          group.statesInterval() && !unit.file().isTemplate()
              ? group.intervalMillis()
              : UNSTATED_MILLIS;
      group.rules().stream()
          .filter(Rule.Recording.class::isInstance)
          .forEach(rule -> byRecord.merge(rule.name(), millis, Math::min));
    }
  }

  private static long millisOf(ScrapeConfig job) {
    return job.intervalMillis().orElse(UNSTATED_MILLIS);
  }

  boolean hasAllJobs() {
    return hasAllJobs;
  }

  long shortestMillis() {
    return shortestMillis;
  }

  /** Among the jobs that a selector reads. Where there are unknown jobs, it has to name its own. */
  long shortestMillisOf(VectorSelector selector) {
    Long ofRecord = byRecord.get(selector.metric());
    if (ofRecord != null) {
      return ofRecord;
    }
    boolean namesJob =
        selector.matchers().stream()
            .anyMatch(each -> each.name().equals("job") && each.listedValues().size() == 1);
    if (areAllEqual || !(hasAllJobs || namesJob)) {
      return shortestMillis;
    }
    return bySelector.computeIfAbsent(selector, this::lookUp);
  }

  private long lookUp(VectorSelector selector) {
    Presence series = ruler.presenceOf(selector);
    return hasAllJobs || series.answer() == Answer.YES
        ? intervalsIn(series.reliance()).min(Long::compare).orElse(shortestMillis)
        : shortestMillis;
  }

  private Stream<Long> intervalsIn(Reliance reliance) {
    return reliance instanceof Reliance.Single single
        ? Stream.ofNullable(byJob.get(single.part()))
        : ((Reliance.Group) reliance).members().stream().flatMap(this::intervalsIn);
  }
}
