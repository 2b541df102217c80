package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.Stage;
import java.util.List;

/** Lists and describes the checks of this package. */
public final class DeliveryChecks {
  public static final CheckInfo INHIBITED_PAGE =
      CheckInfo.of(
          "inhibited-page",
          List.of(Stage.DELIVER),
          "An inhibition by which a heartbeat mutes alerts, or by which a warning or an unrelated alert mutes urgent ones.");
  public static final CheckInfo NO_PAGER =
      CheckInfo.of(
          "no-pager",
          List.of(),
          "A routing that delivers urgent alerts, but has no receiver that [counts as a pager](../alerts/rules.md#what-counts-as-a-page).");
  public static final CheckInfo NOT_DELIVERED =
      CheckInfo.of(
          "not-delivered",
          List.of(Stage.DELIVER),
          "An alert that fires, but is lost or held up on its way. Examples are a receiver without an integration, a missing `namespace` label that an AlertmanagerConfig needs, a route that is always muted or was active only in past years, a `severity` that PagerDuty refuses, and a [template](../alerts/audit.md#templates-of-receivers) that fails.");

  public static final List<Check> ALL =
      List.of(
          new NoAlertmanagerCheck(
              CheckInfo.of(
                  "no-alertmanager",
                  List.of(Stage.DELIVER),
                  "A Prometheus that evaluates alerts and sends them nowhere, or to an Alertmanager without replicas.")),
          new NotDeliveredCheck(NOT_DELIVERED),
          new MisspelledLabelCheck(
              CheckInfo.of(
                  "misspelled-label",
                  List.of(Stage.SCRAPE),
                  "A label or value in a rule that almost matches a route, an inhibition or a manifest, such as `severity: critcal`, or `name=\"worker\"` for a container that Compose names `worker-0`. Also a missing or unusual severity, or another label of the rule, that keeps an urgent alert off the route for pages.")),
          new UnreachableRouteCheck(
              CheckInfo.of(
                  "unreachable-route",
                  List.of(Stage.DELIVER),
                  "A route that no alert can take: an earlier route takes all of its alerts, its matchers contradict each other, or it compares a regular expression with `=` instead of `=~`.")),
          new UnreachableReceiverCheck(
              CheckInfo.of(
                  "unreachable-receiver",
                  List.of(Stage.DELIVER),
                  "A receiver that no route can lead to.")),
          new UnusedRouteCheck(
              CheckInfo.of(
                  "unused-route",
                  List.of(Stage.DELIVER),
                  "A route that none of your alerts takes.")),
          new InhibitedPageCheck(INHIBITED_PAGE),
          new NoPagerCheck(NO_PAGER),
          new NoHeartbeatCheck(
              CheckInfo.of(
                  "no-heartbeat",
                  List.of(),
                  "A Prometheus or Alertmanager that could stop without anyone noticing.")));

  private DeliveryChecks() {}
}
