package dev.skew.audit;

import dev.skew.audit.change.ChangeChecks;
import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.comment.InvalidIgnoreCheck;
import dev.skew.audit.check.connection.ConnectionChecks;
import dev.skew.audit.check.delivery.DeliveryChecks;
import dev.skew.audit.check.expression.EvaluationChecks;
import dev.skew.audit.check.expression.ExpressionCheck;
import dev.skew.audit.check.grafana.BrokenProvisioningCheck;
import dev.skew.audit.check.loading.LoadingChecks;
import dev.skew.audit.check.monitor.MonitorChecks;
import dev.skew.audit.check.series.SeriesChecks;
import dev.skew.audit.check.server.ServerChecks;
import dev.skew.audit.finding.Stage;
import java.util.List;
import java.util.stream.Stream;

/** The one list of checks, from which the answers, the rules of SARIF and the reference derive. */
public final class Checks {
  /** All but those of the rule linter. */
  public static final List<Check> OF_WIRING =
      Stream.of(
              LoadingChecks.ALL,
              SeriesChecks.ALL,
              ConnectionChecks.ALL,
              MonitorChecks.ALL,
              EvaluationChecks.ALL,
              DeliveryChecks.ALL,
              ServerChecks.ALL,
              List.<Check>of(
                  new BrokenProvisioningCheck(
                      CheckInfo.of(
                          "broken-provisioning",
                          List.of(Stage.LOAD, Stage.DELIVER),
                          "A defect in the provisioning of Grafana, such as a missing data source or contact point, two rules with one `uid`, an expression that reads a missing query, or email without SMTP.")),
                  new InvalidIgnoreCheck(
                      CheckInfo.of(
                          "invalid-ignore",
                          List.of(),
                          "A [`skew ignore` comment](../alerts/audit.md#silence-a-finding) that lacks a check or a reason, or whose check is misspelled."),
                      Checks::described)))
          .flatMap(List::stream)
          .toList();

  public static final List<Check> ALL =
      Stream.concat(OF_WIRING.stream(), ExpressionCheck.ALL.stream()).toList();

  private Checks() {}

  /** Describes all checks, including the comparisons of {@code --since}. */
  public static List<CheckInfo> described() {
    return Stream.concat(ALL.stream().map(Check::info), ChangeChecks.ALL.stream()).toList();
  }

  public static boolean isOfWiring(String name) {
    return OF_WIRING.stream().anyMatch(each -> each.info().name().equals(name));
  }
}
