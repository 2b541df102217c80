package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Whether the timeouts of calls help or hurt. */
final class Timeouts implements Dashboard {

  private static final String SENT =
      "sum by (service, destination) (increase(messages_sent_total[1h]))";

  /** Responses, capped by the attempts that did not time out: a late response is received too. */
  private static final String WITHIN_TIMEOUT =
      """
      (%1$s(increase(messages_sent_total[1h]) - increase(request_timeouts_total[1h]))
        < %1$s(increase(messages_received_total[1h]))
        or %1$s(increase(messages_received_total[1h])))
      / %1$s(increase(messages_sent_total[1h]))""";

  private static final String IN_TIME = inTime("sum by (service, destination) ");
  static final String IN_TIME_ANYWHERE = inTime("sum");

  private static final String CONFIGURED =
      "max by (service, destination) (request_timeout_seconds)";

  /**
   * Twice what the slowest of a hundred calls takes, and what the callee may wait for its own
   * callees, and a tenth of a second.
   */
  private static final String RECOMMENDED =
      """
      2 * histogram_quantile(0.99, sum by (le, service, destination)
            (rate(http_request_duration_seconds_bucket[1h])))
        + on (destination) group_left ()
          (max by (destination) (label_replace(max by (service) (request_timeout_seconds),
            "destination", "$1", "service", "(.+)"))
          or 0 * max by (destination) (request_timeout_seconds))
        + 0.1""";

  static final Limits EFFECTIVENESS = Limits.below(0.7, 0.5);

  /**
   * Above this multiple of what is recommended a timeout only keeps resources waiting. That is
   * worth a note; it hurts nobody before something is slow.
   */
  private static final double WASTE = 3;

  @Override
  public String name() {
    return "timeouts";
  }

  @Override
  public String title() {
    return "Timeout Effectiveness Grid";
  }

  @Override
  public List<Panel> panels(Readings readings) {
    return List.of(
        Panel.table(
            "Timeout Outcome Matrix",
            List.of("sent (1h)", "within timeout"),
            Readings.join(
                List.of(
                    readings.figures(Timeouts::path, Unit.COUNT, Limits.NONE, SENT),
                    readings.figures(Timeouts::path, Unit.SHARE, EFFECTIVENESS, IN_TIME)))),
        Panel.table("Timeout Ladder", List.of("configured", "recommended"), ladder(readings)));
  }

  private static String inTime(String sum) {
    return "clamp(" + WITHIN_TIMEOUT.formatted(sum) + ", 0, 1)";
  }

  private static List<Row> ladder(Readings readings) {
    Map<String, Figure> configured =
        readings.figures(Timeouts::path, Unit.SECONDS, Limits.NONE, CONFIGURED);
    Map<String, Figure> recommended =
        readings.figures(Timeouts::path, Unit.SECONDS, Limits.NONE, RECOMMENDED);
    List<Row> rows = new ArrayList<>();
    configured.forEach(
        (path, timeout) ->
            rows.add(step(path, timeout, recommended.getOrDefault(path, Figure.UNKNOWN))));
    return rows;
  }

  private static Row step(String path, Figure timeout, Figure optimal) {
    if (!optimal.isKnown()) {
      return new Row(path, List.of(timeout, optimal), "no traffic");
    }
    double ratio = timeout.value() / optimal.value();
    if (ratio < 1) {
      Severity severity = ratio < 0.5 ? Severity.ALERT : Severity.WARN;
      return new Row(
          path,
          List.of(timeout.with(severity), optimal),
          "too short: causes premature timeouts and retries");
    }
    if (ratio > WASTE) {
      return new Row(
          path, List.of(timeout.with(Severity.OK), optimal), "too long: delays failure detection");
    }
    return new Row(path, List.of(timeout.with(Severity.OK), optimal), "");
  }

  private static String path(Labels labels) {
    return labels.get("service") + " -> " + labels.get("destination");
  }
}
