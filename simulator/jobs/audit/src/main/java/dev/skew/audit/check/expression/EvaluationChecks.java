package dev.skew.audit.check.expression;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.Stage;
import java.util.List;

/** Lists and describes the checks that compare a rule with the jobs that it reads. */
public final class EvaluationChecks {
  public static final List<Check> ALL =
      List.of(
          new SlowScrapeCheck(
              CheckInfo.of(
                  "slow-scrape",
                  List.of(Stage.MATCH),
                  "An alert with a `for` above five minutes on series that are scraped or recorded less often than that. Prometheus sees a sample for five minutes, so each gap restarts `for`.")),
          new GroupLimitCheck(
              CheckInfo.of(
                  "group-limit",
                  List.of(Stage.MATCH),
                  "An alert that reads more targets than the `limit` of its group. When a rule exceeds the limit, Prometheus discards all of its alerts.")));

  private EvaluationChecks() {}
}
