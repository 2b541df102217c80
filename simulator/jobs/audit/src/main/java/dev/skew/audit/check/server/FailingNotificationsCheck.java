package dev.skew.audit.check.server;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.live.AlertSends;
import dev.skew.audit.live.NotificationMetrics;
import dev.skew.audit.trace.Trace;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.observe.pager.Receiver;
import dev.skew.observe.promql.Quotes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports the sends to Alertmanager and the integrations that fail, and the alerts that may depend
 * on them.
 */
record FailingNotificationsCheck(CheckInfo info) implements ServerCheck {
  @Override
  public List<AuditFinding> examine(LiveAlerts alerts) {

    return Stream.concat(
            alerts.server().sends().failures().stream().map(each -> unsent(each, alerts)),
            alerts.server().notifications().failures().stream().map(each -> finding(each, alerts)))
        .toList();
  }

  private AuditFinding unsent(AlertSends.Failure failure, LiveAlerts alerts) {
    AlertSends sends = alerts.server().sends();
    Origin origin = alerts.server().origin();
    AuditFinding finding =
        info.at(
                origin,
                sends.losesAllAlerts() ? Level.ERROR : Level.WARNING,
                "Prometheus fails to send %s alerts to %s"
                    .formatted(failure.isTotal() ? "all" : "some", failure.url()),
                "find the error in the log of Prometheus, and correct the address, path_prefix, scheme or credentials under alerting")
            .because(
                origin.says("prometheus_notifications_errors_total rose during the last hour"));
    if (sends.losesAllAlerts()) {
      return finding.breaking(alerts.traces().stream().map(Trace::part).toList());
    }
    return sends.mayLoseAlerts()
        ? finding.affecting(alerts.traces().stream().map(Trace::alert).toList())
        : finding.asNote().because(origin.says("has another Alertmanager that gets the alerts"));
  }

  private AuditFinding finding(NotificationMetrics.Failure failure, LiveAlerts alerts) {
    List<Trace> exposed =
        alerts.traces().stream()
            .filter(
                each ->
                    each.delivery().router().isEmpty()
                        || receiversOf(each).stream().anyMatch(failure::mayConcern))
            .toList();
    List<String> suspects =
        exposed.stream().flatMap(each -> candidates(failure, each)).distinct().toList();
    boolean isProven = failure.isTotal() && suspects.size() == 1;
    List<Part> lost =
        exposed.stream()
            .filter(each -> isProven && hasOneIntegration(each))
            .map(Trace::part)
            .toList();
    Origin origin = alerts.server().origin();
    List<Fact> evidence =
        new ArrayList<>(
            List.of(
                origin.says("alertmanager_notifications_failed_total rose during the last hour")));
    if (suspects.size() > 1) {
      evidence.add(
          origin.says(
              "it does not tell which of "
                  + Listing.of(suspects, 5)
                  + " fails, unless Alertmanager has --enable-feature=receiver-name-in-metrics"));
    }
    String message =
        "%s %s notifications%s fail"
            .formatted(
                failure.isTotal() ? "all" : "some",
                failure.integration(),
                suspects.size() == 1 ? " to " + Quotes.quote(suspects.get(0)) : "");
    return info.at(
            origin,
            lost.isEmpty() ? Level.WARNING : Level.ERROR,
            message,
            "find the error in the log of Alertmanager, and correct the address or the credentials")
        .breaking(lost)
        .affecting(exposed.stream().map(Trace::alert).toList())
        .because(evidence);
  }

  private static Stream<String> candidates(NotificationMetrics.Failure failure, Trace trace) {
    return trace.delivery().router().stream()
        .flatMap(each -> each.routing().receivers().values().stream())
        .filter(failure::mayConcern)
        .map(Receiver::name);
  }

  private static boolean hasOneIntegration(Trace trace) {
    return receiversOf(trace).stream().mapToInt(each -> each.integrations().size()).sum() == 1;
  }

  private static List<Receiver> receiversOf(Trace trace) {
    return trace.delivery().router().stream()
        .flatMap(
            router ->
                trace.delivery().receivers().stream()
                    .flatMap(name -> Stream.ofNullable(router.routing().receivers().get(name))))
        .toList();
  }
}
