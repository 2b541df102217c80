package dev.skew.audit.check.server;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.Stage;
import java.util.List;

/** Lists and describes the checks of this package. */
public final class ServerChecks {
  /** The last one reports on the queries of the others. */
  public static final List<Check> ALL =
      List.of(
          new FailingRuleCheck(
              CheckInfo.of(
                  "failing-rule",
                  List.of(Stage.MATCH),
                  "A rule whose last evaluation on the server failed.")),
          new TargetDownCheck(
              CheckInfo.of(
                  "target-down",
                  List.of(Stage.SCRAPE),
                  "A target whose last scrape failed. It is only a note while another target of the same job works.")),
          new NotReloadedCheck(
              CheckInfo.of(
                  "not-reloaded",
                  List.of(),
                  "A rule or a route that is in the files, but not yet on the running server.")),
          new NoSeriesYetCheck(
              CheckInfo.of(
                  "no-series-yet",
                  List.of(),
                  "Series that the server lacks but that may still appear, such as those of a declared counter, of `code=\"503\"`, or of a job that is not deployed yet.")),
          new EmptyJoinCheck(
              CheckInfo.of(
                  "empty-join",
                  List.of(Stage.MATCH),
                  "A join, such as a division of two metrics, whose operands both have series on the server, none of which match.")),
          new AboveMaximumCheck(
              CheckInfo.of(
                  "above-maximum",
                  List.of(Stage.MATCH),
                  "A threshold that the value cannot cross. For example, a quantile cannot exceed the highest finite bucket on the server, and a ratio between 0 and 1 cannot exceed 90.")),
          new FailingNotificationsCheck(
              CheckInfo.of(
                  "failing-notifications",
                  List.of(Stage.DELIVER),
                  "Notifications of an integration, or sends from Prometheus to an Alertmanager, of which more than 1% failed in the last hour. Skew sees this only if the server scrapes the metrics of the sender.")),
          new SilencedCheck(
              CheckInfo.of(
                  "active-silence",
                  List.of(Stage.DELIVER),
                  "A silence in Alertmanager. With `--alertmanager`, one that mutes a whole alert for more than seven days is an error.")),
          new UnansweredQueryCheck(
              CheckInfo.of(
                  "unanswered-query",
                  List.of(),
                  "A query that the server did not answer completely, or that Skew did not send because it had reached its limits.")));

  private ServerChecks() {}
}
