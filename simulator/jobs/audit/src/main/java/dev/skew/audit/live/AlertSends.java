package dev.skew.audit.live;

import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.monitoring.evidence.Version;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * What a server's own metrics say about the requests with which it sends alerts.
 *
 * @param failures the failures, one for each of its active Alertmanagers that has any
 */
public record AlertSends(int alertmanagerCount, List<Failure> failures) {
  private static final String LABEL = "alertmanager";
  private static final String SENT = "prometheus_notifications_sent_total";
  private static final String REQUESTS = "prometheus_notifications_latency_seconds_count";
  private static final String ERRORS = "prometheus_notifications_errors_total";
  private static final String RELOADED = "prometheus_config_last_reload_success_timestamp_seconds";

  /**
   * An Alertmanager to which more than 1% of the last hour's sends failed.
   *
   * @param isTotal whether all of them did, within the error with which PromQL extrapolates
   */
  public record Failure(String url, boolean isTotal) {}

  static AlertSends read(PrometheusClient client, RunningPrometheus state, ServerQueries queries) {
    List<String> active = state.alertmanagerUrls();
    if (active.isEmpty()) {
      return new AlertSends(0, List.of());
    }
    String share = failedShare(state.server().version(), withoutOtherServers(client));
    List<String> some = queries.values(LABEL, share + " > 0.01").orElse(List.of());
    List<String> all =
        some.isEmpty() ? some : queries.values(LABEL, share + " > 0.99").orElse(List.of());
    return new AlertSends(
        active.size(),
        active.stream()
            .filter(some::contains)
            .map(url -> new Failure(client.endpoint().sanitize(url), all.contains(url)))
            .toList());
  }

  /** Before 3.1, Prometheus counts one error for a request, however many alerts it has. */
  private static String failedShare(Optional<Version> version, String filter) {
    boolean countsRequests = version.filter(each -> !each.isAtLeast(3, 1)).isPresent();
    String sent = increase(SENT, filter);
    return "%s / (%s)"
        .formatted(
            increase(ERRORS, filter),
            countsRequests ? increase(REQUESTS, filter) + " > 0 or " + sent : sent);
  }

  private static String increase(String counter, String filter) {
    return "sum by (%s) (increase(%s[1h])%s)".formatted(LABEL, counter, filter);
  }

  /** A server can scrape others. Its API and its own metrics give the same time of its reload. */
  private static String withoutOtherServers(PrometheusClient client) {
    try {
      return client
          .state("status/runtimeinfo")
          .map(data -> Instant.parse(data.path("lastConfigTime").asText()).getEpochSecond())
          .map(seconds -> " unless on (job, instance) floor(%s) != %s".formatted(RELOADED, seconds))
          .orElse("");
    } catch (DateTimeParseException e) {
      return "";
    }
  }

  /** Prometheus sends each alert to all of its Alertmanagers, and one of them is enough. */
  public boolean mayLoseAlerts() {
    return !failures.isEmpty() && failures.size() == alertmanagerCount;
  }

  public boolean losesAllAlerts() {
    return mayLoseAlerts() && failures.stream().allMatch(Failure::isTotal);
  }
}
