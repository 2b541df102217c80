package dev.skew.observe.dashboard;

import dev.skew.observe.dashboard.PanelDefinition.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the dashboard rows about timeouts, circuit breakers and latency, each of which combines
 * several queries.
 */
final class CallRows {
  /**
   * A timeout above this multiple of the recommendation only ties up resources. It gets a note but
   * no warning, because it is harmless until a callee is slow.
   */
  private static final double MAX_RATIO = 3;

  /** The failure rate at which a circuit breaker with default settings opens. */
  private static final double OPEN_THRESHOLD = 0.5;

  /** A timeout below this share of the recommendation is an alert instead of a warning. */
  private static final double FAR_TOO_SHORT_RATIO = 0.5;

  /** The states of Resilience4j. If instances differ, the first one that any has is shown. */
  private enum BreakerState {
    OPEN,
    FORCED_OPEN,
    HALF_OPEN,
    DISABLED,
    CLOSED;

    boolean rejectsCalls() {
      return this == OPEN || this == FORCED_OPEN || this == HALF_OPEN;
    }

    String labelValue() {
      return name().toLowerCase(Locale.ROOT);
    }

    String text() {
      return labelValue().replace('_', '-');
    }
  }

  private CallRows() {}

  /** The share within the timeout is rated only if the success rate is unknown. */
  static List<Row> summary(PanelDefinition panel, List<Row> rows) {
    int inTimeIndex = panel.indexOf(Input.WITHIN_TIMEOUT);
    Row inTime = rows.get(inTimeIndex);
    Row successRate = rows.get(panel.indexOf(Input.SUCCESS_RATE));
    Figure share = inTime.figures().get(0);
    List<Row> rated = new ArrayList<>(rows);
    rated.set(
        inTimeIndex,
        successRate.figures().get(0).isKnown()
            ? new Row(
                inTime.label(), new Figure(share.value(), share.unit(), Limits.NONE, share.query()))
            : neverOk(inTime));
    return rated;
  }

  static List<Row> outcomes(PanelDefinition panel, List<Row> rows) {
    int successColumn = panel.indexOf(Input.SUCCESS_RATE);
    return rows.stream()
        .map(row -> row.figures().get(successColumn).isKnown() ? row : neverOk(row))
        .toList();
  }

  /** Without outcomes, timeouts can show trouble but not health, because fast errors are unseen. */
  private static Row neverOk(Row row) {
    return new Row(
        row.label(),
        row.figures().stream()
            .map(each -> each.severity() == Severity.OK ? each.with(Severity.NONE) : each)
            .toList(),
        row.note());
  }

  /** Rates each configured timeout by the recommended one. */
  static List<Row> ladder(Map<String, Figure> configured, Map<String, Figure> recommended) {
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
      Severity severity = ratio < FAR_TOO_SHORT_RATIO ? Severity.ALERT : Severity.WARN;
      return new Row(
          path,
          List.of(timeout.with(severity), optimal),
          "too short: causes premature timeouts and retries");
    }
    String note = ratio > MAX_RATIO ? "too long: delays failure detection" : "";
    return new Row(path, List.of(timeout.with(Severity.OK), optimal), note);
  }

  /** Rates each circuit breaker by its failure rate and its state, keyed as {@code NAME STATE}. */
  static List<Row> breakers(Map<String, Figure> failures, Map<String, Figure> states) {
    List<Row> rows = new ArrayList<>();
    failures.forEach((name, rate) -> rows.add(breaker(name, state(states, name), rate)));
    return rows;
  }

  private static BreakerState state(Map<String, Figure> states, String breaker) {
    for (BreakerState state : BreakerState.values()) {
      if (states.containsKey(breaker + " " + state.labelValue())) {
        return state;
      }
    }
    return BreakerState.CLOSED;
  }

  private static Row breaker(String name, BreakerState state, Figure failures) {
    Figure rate = failures.value() < 0 ? failures.withValue(Double.NaN) : failures; // too few calls
    if (state.rejectsCalls()) {
      return new Row(name, List.of(rate.with(Severity.WARN)), state.text());
    }
    if (rate.value() >= OPEN_THRESHOLD) {
      return new Row(name, List.of(rate.with(Severity.ALERT)), state.text() + ", should be open");
    }
    return new Row(name, List.of(rate.isKnown() ? rate.with(Severity.OK) : rate), state.text());
  }

  /** Converts the cumulative buckets to one fraction per bucket. */
  static List<Row> distribution(Map<String, Figure> buckets, Row late, Row never) {
    Map<Double, Figure> cumulative = new TreeMap<>();
    buckets.forEach((bound, figure) -> cumulative.put(bound(bound), figure));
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
    if (late.figures().get(0).value() > 0) {
      rows.add(late);
    }
    rows.add(never);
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
