package dev.skew.audit.change;

import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.Presence;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.source.SourceCode;
import java.util.List;

/**
 * Skew doubts a metric that the source code does not name as soon as a job scrapes that code. Such
 * a doubt is no loss, because a new job takes no metric from the jobs that remain.
 */
record NewJobSuspicion(Comparison comparison, Comparison.Passage passage) {

  /** Whether the series of the alert are in doubt only because the change adds a job. */
  boolean explainsDoubt() {
    return passage
        .now()
        .map(Answers.Way::trace)
        .filter(now -> isSuspected(now) && onlyGainsJobs(now) && keepsItsMetrics())
        .isPresent();
  }

  private static boolean isSuspected(Trace now) {
    return now.series()
        .gap()
        .filter(gap -> gap.cause() == Presence.Cause.NOT_IN_CODE && gap.level() == Level.NOTE)
        .isPresent();
  }

  private boolean onlyGainsJobs(Trace now) {
    List<String> earlier = Comparison.jobsOf(passage.before().trace().server());
    List<String> current = Comparison.jobsOf(now.server());
    return current.size() > earlier.size() && current.containsAll(earlier);
  }

  /** Whether the rule reads no new metric, and neither the code nor an exporter has lost one. */
  private boolean keepsItsMetrics() {
    List<String> metrics = passage.current().metrics();
    SourceCode earlier = comparison.before().revision().code();
    SourceCode current = comparison.now().revision().code();
    return passage.earlier().metrics().containsAll(metrics)
        && metrics.stream().filter(earlier::mayDefine).allMatch(current::mayDefine)
        && comparison.lostDefinitions().find(passage).isEmpty();
  }
}
