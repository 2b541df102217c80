package dev.skew.observe.dashboard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Shows whether call timeouts are too short or too long. */
final class TimeoutsDashboard {

  static final String BY_PATH = "sum by (service, destination) ";

  private static final String SENT =
      "sum by (service, destination) (increase(messages_sent_total[1h]))";

  /**
   * Responses, capped by the attempts that did not time out: a late response is received too. It
   * has no thresholds, because a fast error is also within the timeout.
   */
  private static final String WITHIN_TIMEOUT =
      """
      (%1$s(increase(messages_sent_total[1h]) - increase(request_timeouts_total[1h]))
        < %1$s(increase(messages_received_total[1h]))
        or %1$s(increase(messages_received_total[1h])))
      / %1$s(increase(messages_sent_total[1h]))""";

  private static final String IN_TIME = inTime(BY_PATH);
  static final String OVERALL_IN_TIME = inTime("sum");

  /** Models 1 and 2 export no outcomes, but count timeouts. */
  private static final String TIMED_OUT =
      """
      %2$s
      or clamp_max(%1$s(rate(request_timeouts_total[1m]))
        / %1$s(rate(messages_sent_total[1m])), 1)"""
          .formatted(BY_PATH, share(BY_PATH, "timeout", "1m"));

  private static final String CONFIGURED =
      "max by (service, destination) (request_timeout_seconds)";

  /**
   * Twice the p99 latency, plus the callee's own downstream timeout, plus 100 ms. A queue answers
   * before it delivers, and the timeout of an ingress is only a last resort.
   */
  private static final String RECOMMENDED =
      """
      2 * histogram_quantile(0.99, sum by (le, service, destination)
            (rate(http_request_duration_seconds_bucket[1h])))
        + on (destination) group_left ()
          (max by (destination) (label_replace(max by (service) (request_timeout_seconds
            unless on (instance) (queue_messages or ingress_server_up)),
            "destination", "$1", "service", "(.+)"))
          or 0 * max by (destination) (request_timeout_seconds))
        + 0.1""";

  static final Limits SUCCESS_LIMITS = Limits.below(0.95, 0.7);
  static final Limits TIMEOUT_LIMITS = Limits.above(0.3, 0.5);

  /**
   * A timeout above this multiple of the recommendation only ties up resources. It gets a note but
   * no warning, because it is harmless until a callee is slow.
   */
  private static final double MAX_RATIO = 3;

  private static final int SUCCEEDED_COLUMN = 2;

  private TimeoutsDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    Panel outcomes =
        querier.table(
            "timeout-outcomes",
            "Timeout Outcome Matrix",
            MessageFlowDashboard::path,
            new Column("sent (1h)", Unit.COUNT, SENT),
            new Column("within timeout", Unit.SHARE, IN_TIME),
            new Column(
                "succeeded (1m)", Unit.SHARE, SUCCESS_LIMITS, share(BY_PATH, "success", "1m")),
            new Column("timed out (1m)", Unit.SHARE, TIMEOUT_LIMITS, TIMED_OUT),
            new Column("failed (1m)", Unit.SHARE, share(BY_PATH, "failure", "1m")));
    return List.of(
        Panel.table(
            outcomes.id(),
            outcomes.title(),
            outcomes.columns(),
            outcomes.rows().stream()
                .map(row -> row.figures().get(SUCCEEDED_COLUMN).isKnown() ? row : neverOk(row))
                .toList()),
        Panel.table(
            "timeout-ladder",
            "Timeout Ladder",
            List.of("configured", "recommended"),
            ladder(querier)));
  }

  /** Without outcomes, timeouts can show trouble but not health, because fast errors are unseen. */
  static Row neverOk(Row row) {
    return new Row(
        row.label(),
        row.figures().stream()
            .map(each -> each.severity() == Severity.OK ? each.with(Severity.NONE) : each)
            .toList(),
        row.note());
  }

  /** The fraction of the attempts that ended in a window with an outcome, which is a regex. */
  static String share(String sum, String outcome, String window) {
    return """
        %1$s(rate(request_outcomes_total{outcome=~"%2$s"}[%3$s]))
          / %1$s(rate(request_outcomes_total[%3$s]))"""
        .formatted(sum, outcome, window);
  }

  private static String inTime(String sum) {
    return "clamp(" + WITHIN_TIMEOUT.formatted(sum) + ", 0, 1)";
  }

  private static List<Row> ladder(DashboardQuerier querier) {
    Map<String, Figure> configured =
        querier.figures(MessageFlowDashboard::path, Unit.SECONDS, Limits.NONE, CONFIGURED);
    Map<String, Figure> recommended =
        querier.figures(MessageFlowDashboard::path, Unit.SECONDS, Limits.NONE, RECOMMENDED);
    List<Row> rows = new ArrayList<>();
    configured.forEach(
        (path, timeout) ->
            rows.add(ladderRow(path, timeout, recommended.getOrDefault(path, Figure.UNKNOWN))));
    return rows;
  }

  private static Row ladderRow(String path, Figure timeout, Figure optimal) {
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
    String note = ratio > MAX_RATIO ? "too long: delays failure detection" : "";
    return new Row(path, List.of(timeout.with(Severity.OK), optimal), note);
  }
}
