package dev.skew.map.coverage;

import dev.skew.rehearse.monitor.Heartbeat;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.time.Duration;
import java.util.OptionalLong;

/** Whether and when a team learns that its Prometheus or Alertmanager has failed. */
public final class MonitoringLoss {

  /** No fault waits for a slower heartbeat. */
  private static final long MAX_PERIOD_MILLIS = Duration.ofMinutes(30).toMillis();

  private MonitoringLoss() {}

  /** The longest time until a missed heartbeat pages; empty if none does within a run. */
  public static OptionalLong pagesWithinMillis(RuleSet rules) {
    return Heartbeat.among(rules.alerts(), rules.routing()).stream()
        .filter(each -> rules.isSent(rules.alerts().get(each.rule())))
        .filter(each -> each.periodMillis() <= MAX_PERIOD_MILLIS)
        .mapToLong(Heartbeat::longestDelayMillis)
        .min();
  }

  /** Whether the place of the monitoring decides between a page and a gap. */
  static boolean leavesOpen(Failure failure, RuleSet rules) {
    boolean pages = failure.response() == Failure.Response.PAGES;
    return failure.hurts()
        && failure
            .fault()
            .monitoringDoubt()
            .canReverse(pages, pagesWithinMillis(rules).isPresent());
  }
}
