package dev.skew.audit.check.server;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.Delivery;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.routing.Router;
import dev.skew.observe.promql.Quotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Remarks on the differences between the files and what runs, which any pull request has. */
record NotReloadedCheck(CheckInfo info) implements ServerCheck {
  @Override
  public List<AuditFinding> examine(LiveAlerts alerts) {

    List<AuditFinding> findings = new ArrayList<>();
    Optional<Router> running =
        alerts.server().alertmanager().flatMap(each -> each.routing().router());
    for (Trace trace : alerts.traces()) {
      if (trace.isLoaded().doubt().equals(Optional.of(Doubt.NOT_RELOADED))) {
        findings.add(
            info.note(
                    trace.alert().origin(),
                    Doubt.NOT_RELOADED.reason(),
                    "deploy it; if you already have, check that Prometheus loads the file and was reloaded")
                .affecting(List.of(trace.alert()))
                .because(trace.isLoaded().evidence()));
      }
      running.ifPresent(router -> findings.addAll(otherReceivers(trace, router)));
    }
    return findings;
  }

  private List<AuditFinding> otherReceivers(Trace trace, Router running) {
    List<AuditFinding> findings = new ArrayList<>();
    for (Delivery.Variant variant : trace.delivery().variants()) {
      String stated = receivers(trace.delivery().router().orElseThrow(), variant);
      String actual = receivers(running, variant);
      if (!stated.equals(actual)) {
        findings.add(
            info.note(
                    running.file().origin(),
                    "the running routing leads to "
                        + actual
                        + ", and that of the files to "
                        + stated,
                    "deploy the routing, and check that Alertmanager was reloaded")
                .affecting(List.of(trace.alert())));
      }
    }
    return findings;
  }

  private static String receivers(Router router, Delivery.Variant alert) {
    return router.route(alert.labels().closed()).stream()
        .map(
            each ->
                Quotes.quote(each.route().receiver())
                    + (router.delivers(each.route()).isPossible() ? "" : " without an integration"))
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
