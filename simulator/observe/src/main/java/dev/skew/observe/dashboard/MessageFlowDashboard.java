package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Shows message latency and loss. */
final class MessageFlowDashboard {

  private static final String QUANTILE =
      "histogram_quantile(%s, sum by (le, service, destination)"
          + " (rate(http_request_duration_seconds_bucket[5m])))";

  static final String OVERALL_P99 =
      "histogram_quantile(0.99, sum by (le) (rate(http_request_duration_seconds_bucket[5m])))";

  /** The fraction of requests without a response. */
  private static final String LOST =
      """
      clamp_min(1 - sum by (service, destination) (rate(messages_received_total[5m]))
        / sum by (service, destination) (rate(messages_sent_total[5m])), 0)""";

  static final String OVERALL_LOST =
      """
      clamp_min(1 - sum(rate(messages_received_total[5m]))
        / sum(rate(messages_sent_total[5m])), 0)""";

  private static final String BUCKETS =
      "sum by (le) (increase(http_request_duration_seconds_bucket[1h]))"
          + " / scalar(sum(increase(messages_sent_total[1h])))";
  private static final String UNANSWERED =
      "clamp_min(1 - sum(increase(messages_received_total[1h]))"
          + " / sum(increase(messages_sent_total[1h])), 0)";

  /** Responses after the client's timeout, which are in no bucket. */
  private static final String LATE =
      """
      sum(clamp_min(increase(messages_received_total[1h])
        - increase(http_request_duration_seconds_count[1h]), 0))
      / sum(increase(messages_sent_total[1h]))""";

  /** Fast errors lower the percentiles, so they are shown together. */
  private static final String UNSUCCESSFUL =
      TimeoutsDashboard.share(TimeoutsDashboard.BY_PATH, "timeout|failure", "5m");

  private static final Limits UNSUCCESSFUL_LIMITS = Limits.above(0.05, 0.3);
  static final Limits LOSS_LIMITS = Limits.above(0.001, 0.01);

  private MessageFlowDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        querier.table(
            "latency-percentiles",
            "Latency Percentiles",
            MessageFlowDashboard::path,
            new Column("p50", Unit.SECONDS, QUANTILE.formatted("0.5")),
            new Column("p99", Unit.SECONDS, QUANTILE.formatted("0.99")),
            new Column("p99.9", Unit.SECONDS, QUANTILE.formatted("0.999")),
            new Column("lost", Unit.SHARE, LOSS_LIMITS, LOST),
            new Column("unsuccessful", Unit.SHARE, UNSUCCESSFUL_LIMITS, UNSUCCESSFUL)),
        Panel.bars(
            "latency-distribution", "Message Latency Distribution", "", distribution(querier)));
  }

  static String path(Labels labels) {
    return labels.get("service") + " -> " + labels.get("destination");
  }

  /** Converts the cumulative buckets to one fraction per bucket. */
  private static List<Row> distribution(DashboardQuerier querier) {
    Map<Double, Figure> cumulative = new TreeMap<>();
    querier
        .figures(labels -> labels.get("le"), Unit.SHARE, Limits.NONE, BUCKETS)
        .forEach((bound, figure) -> cumulative.put(bound(bound), figure));
    List<Row> rows = new ArrayList<>();
    double before = 0;
    for (Map.Entry<Double, Figure> bucket : cumulative.entrySet()) {
      Figure figure = bucket.getValue();
      double fraction = figure.value() - before;
      before = figure.value();
      if (fraction > 0 && !bucket.getKey().isInfinite()) {
        rows.add(new Row(upTo(bucket.getKey()), figure.withValue(fraction)));
      }
    }
    Figure late = querier.figure(Unit.SHARE, Limits.NONE, LATE);
    if (late.value() > 0) {
      rows.add(new Row("late", late));
    }
    rows.add(querier.row("never", Unit.SHARE, LOSS_LIMITS, UNANSWERED));
    return rows;
  }

  private static double bound(String text) {
    return text.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(text);
  }

  private static String upTo(double seconds) {
    return seconds < 1
        ? "up to %.3g ms".formatted(seconds * 1e3)
        : "up to %.3g s".formatted(seconds);
  }
}
