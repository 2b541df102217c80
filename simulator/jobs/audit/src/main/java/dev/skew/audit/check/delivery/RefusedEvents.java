package dev.skew.audit.check.delivery;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.routing.Integration;
import dev.skew.monitoring.routing.Router;
import dev.skew.observe.promql.Quotes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Reports a fixed severity that the Events API v2 of PagerDuty refuses. Alertmanager sends it
 * unchecked, unless a service key makes it use the older API, which has no severity.
 */
record RefusedEvents(CheckInfo info, Router router) {
  private static final List<String> SEVERITIES = List.of("critical", "error", "warning", "info");

  Stream<AuditFinding> findings() {
    return Integration.of(router).stream()
        .filter(each -> usesEventsApi(each) && isRefused(each.settings().text("severity")))
        .map(this::report);
  }

  private static boolean usesEventsApi(Integration integration) {
    ConfigFile settings = integration.settings();
    String url =
        settings.textOr(
            "url", integration.global().map(each -> each.text("pagerduty_url")).orElse(""));
    return integration.list().equals("pagerduty_configs")
        && Stream.of("routing_key", "routing_key_file", "routingKey").anyMatch(settings::has)
        && Stream.of("service_key", "service_key_file", "serviceKey").noneMatch(settings::has)
        && (url.isEmpty() || url.matches("https://events(\\.eu)?\\.pagerduty\\.com/v2/enqueue"));
  }

  /** A template or a variable can give any severity. */
  private static boolean isRefused(String severity) {
    return severity.matches("[\\w -]+")
        && Placeholders.isLiteral(severity)
        && !SEVERITIES.contains(severity.toLowerCase(Locale.ROOT));
  }

  private AuditFinding report(Integration integration) {
    ConfigFile settings = integration.settings();
    return info.error(
            settings.originAt("severity"),
            "PagerDuty refuses events with the severity " + Quotes.quote(settings.text("severity")),
            "write critical, error, warning or info")
        .breaking(integration.part());
  }
}
