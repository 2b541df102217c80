package dev.skew.observe.dashboard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Shows how much load retries add. */
final class RetryStormDashboard {

  static final String MULTIPLIER = multiplier("");

  /** Above this multiplier, more than half of the requests are retries. */
  static final int STORM_MULTIPLIER = 2;

  private static final String RETRIES = "sum by (layer) (rate(requests_total{retry=\"true\"}[1m]))";

  /** Requests per layer for each user request. Clients that send a sample export nothing. */
  static final String AMPLIFICATION =
      """
      sum by (layer) (rate(requests_total[1m]))
        / scalar(sum(rate(user_requests_total[1m])) > 0
          or sum(rate(requests_total{layer="client", retry="false"}[1m])))""";

  /** A disabled breaker computes no failure rate, so that of the last minute stands in. */
  private static final String FAILURES =
      """
      sum by (name) (rate(resilience4j_circuitbreaker_calls_seconds_count{kind="failed"}[1m]))
        / sum by (name) (rate(resilience4j_circuitbreaker_calls_seconds_count[1m]))
        and on (name) resilience4j_circuitbreaker_state{state="disabled"} == 1
      or max by (name) (resilience4j_circuitbreaker_failure_rate) / 100""";

  private static final String STATES =
      "max by (name, state) (resilience4j_circuitbreaker_state) == 1";

  static final Limits MULTIPLIER_LIMITS = Limits.above(1.25, 1.5, STORM_MULTIPLIER);
  private static final Limits AMPLIFICATION_LIMITS = Limits.above(1.5, 3, 10);

  /** The failure rate at which a circuit breaker with default settings opens. */
  private static final double OPEN_THRESHOLD = 0.5;

  private RetryStormDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        Panel.figures(
            "retry-rate",
            "Retry Rate Multiplier",
            "at most 1.25x the first attempts",
            querier.row("worst layer", Unit.FACTOR, MULTIPLIER_LIMITS, MULTIPLIER)),
        querier.table(
            "storm-components",
            "Storm Components",
            labels -> labels.get("layer"),
            new Column("retries", Unit.PER_SECOND, RETRIES),
            new Column("amplification", Unit.FACTOR, AMPLIFICATION_LIMITS, AMPLIFICATION)),
        Panel.table(
            "circuit-breakers",
            "Circuit Breaker Status",
            List.of("failure rate"),
            breakers(querier)));
  }

  /**
   * The requests of the worst layer as a multiple of its first attempts. An earlier rate is no
   * baseline, because a sustained storm becomes its own.
   */
  static String multiplier(String modifier) {
    return """
        max(sum by (layer) (rate(requests_total[1m]%1$s))
          / (sum by (layer) (rate(requests_total{retry="false"}[1m]%1$s)) > 0))"""
        .formatted(modifier);
  }

  private static String state(Map<String, Figure> states, String breaker) {
    for (String state : List.of("open", "forced_open", "half_open", "disabled")) {
      if (states.containsKey(breaker + " " + state)) {
        return state.replace('_', '-');
      }
    }
    return "closed";
  }

  private static List<Row> breakers(DashboardQuerier querier) {
    Map<String, Figure> states =
        querier.figures(
            labels -> labels.get("name") + " " + labels.get("state"),
            Unit.COUNT,
            Limits.NONE,
            STATES);
    List<Row> rows = new ArrayList<>();
    querier
        .figures(labels -> labels.get("name"), Unit.SHARE, Limits.NONE, FAILURES)
        .forEach((name, failures) -> rows.add(breaker(name, state(states, name), failures)));
    return rows;
  }

  private static Row breaker(String name, String state, Figure failures) {
    Figure rate = failures.value() < 0 ? failures.withValue(Double.NaN) : failures; // too few calls
    if (state.endsWith("open")) {
      return new Row(name, List.of(rate.with(Severity.WARN)), state);
    }
    if (rate.value() >= OPEN_THRESHOLD) {
      return new Row(name, List.of(rate.with(Severity.ALERT)), state + ", should be open");
    }
    return new Row(name, List.of(rate.isKnown() ? rate.with(Severity.OK) : rate), state);
  }
}
