package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How long messages take, up to those that never arrive. */
final class MessageFlow implements Dashboard {

  private static final String QUANTILE =
      "histogram_quantile(%s, sum by (le, service, destination)"
          + " (rate(http_request_duration_seconds_bucket[5m])))";

  static final String P99_ANYWHERE =
      "histogram_quantile(0.99, sum by (le) (rate(http_request_duration_seconds_bucket[5m])))";

  /** Answers that did not come back, of all requests that were sent. */
  private static final String LOST =
      """
      clamp_min(1 - sum by (service, destination) (rate(messages_received_total[5m]))
        / sum by (service, destination) (rate(messages_sent_total[5m])), 0)""";

  static final String LOST_ANYWHERE =
      """
      clamp_min(1 - sum(rate(messages_received_total[5m]))
        / sum(rate(messages_sent_total[5m])), 0)""";

  private static final String BUCKETS =
      "sum by (le) (increase(http_request_duration_seconds_bucket[1h]))"
          + " / scalar(sum(increase(messages_sent_total[1h])))";
  private static final String NEVER =
      "clamp_min(1 - sum(increase(messages_received_total[1h]))"
          + " / sum(increase(messages_sent_total[1h])), 0)";

  /** Responses after the client's timeout, which are in no bucket. */
  private static final String LATE =
      """
      sum(clamp_min(increase(messages_received_total[1h])
        - increase(http_request_duration_seconds_count[1h]), 0))
      / sum(increase(messages_sent_total[1h]))""";

  static final Limits LOSS = Limits.above(0.001, 0.01);

  @Override
  public String name() {
    return "message-flow";
  }

  @Override
  public String title() {
    return "Message Flow Reality Check";
  }

  @Override
  public List<Panel> panels(Readings readings) {
    return List.of(
        Panel.table(
            "Latency Percentiles",
            List.of("p50", "p99", "p99.9", "lost"),
            Readings.join(
                List.of(
                    quantile(readings, "0.5"),
                    quantile(readings, "0.99"),
                    quantile(readings, "0.999"),
                    readings.figures(MessageFlow::path, Unit.SHARE, LOSS, LOST)))),
        Panel.bars("Message Latency Distribution", "", distribution(readings)));
  }

  private static Map<String, Figure> quantile(Readings readings, String rank) {
    return readings.figures(MessageFlow::path, Unit.SECONDS, Limits.NONE, QUANTILE.formatted(rank));
  }

  private static String path(Labels labels) {
    return labels.get("service") + " -> " + labels.get("destination");
  }

  /** Buckets hold all that was faster as well: each is shown without the ones before it. */
  private static List<Row> distribution(Readings readings) {
    Map<Double, Figure> cumulative = new TreeMap<>();
    readings
        .figures(labels -> labels.get("le"), Unit.SHARE, Limits.NONE, BUCKETS)
        .forEach((bound, figure) -> cumulative.put(bound(bound), figure));
    List<Row> rows = new ArrayList<>();
    double before = 0;
    for (Map.Entry<Double, Figure> bucket : cumulative.entrySet()) {
      Figure figure = bucket.getValue();
      double share = figure.value() - before;
      before = figure.value();
      if (share > 0 && !bucket.getKey().isInfinite()) {
        rows.add(new Row(upTo(bucket.getKey()), figure.withValue(share)));
      }
    }
    Figure late = readings.figure(Unit.SHARE, Limits.NONE, LATE);
    if (late.value() > 0) {
      rows.add(new Row("late", late));
    }
    rows.add(new Row("never", readings.figure(Unit.SHARE, LOSS, NEVER)));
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
