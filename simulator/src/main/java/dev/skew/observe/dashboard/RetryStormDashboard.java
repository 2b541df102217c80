package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Shows how much load retries add. */
final class RetryStormDashboard {

  /** The current fraction of retries, as a multiple of the last hour's. */
  static final String MULTIPLIER =
      """
      (sum(rate(requests_total{retry="true"}[1m])) / sum(rate(requests_total[1m])))
        / (sum(rate(requests_total{retry="true"}[1h])) / sum(rate(requests_total[1h])))""";

  private static final String RETRIES = "sum by (layer) (rate(requests_total{retry=\"true\"}[1m]))";

  /** Requests per layer for each user request, which also reveals a sustained storm. */
  static final String AMPLIFICATION =
      """
      sum by (layer) (rate(requests_total[1m]))
        / scalar(sum(rate(requests_total{layer="client", retry="false"}[1m])))""";

  private static final String FAILURES =
      "max by (name) (resilience4j_circuitbreaker_failure_rate) / 100";
  private static final String STATES =
      "max by (name, state) (resilience4j_circuitbreaker_state) == 1";

  static final Limits MULTIPLIER_LIMITS = Limits.above(2, 5, 10);
  private static final Limits AMPLIFICATION_LIMITS = Limits.above(1.5, 3, 10);

  /** The failure rate at which a circuit breaker with default settings opens. */
  private static final double OPEN_THRESHOLD = 0.5;

  private RetryStormDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        Panel.figures(
            "retry-rate",
            "Retry Rate Multiplier",
            "below 2x the 1h baseline",
            querier.row("all layers", Unit.FACTOR, MULTIPLIER_LIMITS, MULTIPLIER)),
        Panel.table(
            "storm-components",
            "Storm Components",
            List.of("retries", "amplification"),
            DashboardQuerier.join(
                List.of(
                    querier.figures(
                        RetryStormDashboard::layer, Unit.PER_SECOND, Limits.NONE, RETRIES),
                    querier.figures(
                        RetryStormDashboard::layer,
                        Unit.FACTOR,
                        AMPLIFICATION_LIMITS,
                        AMPLIFICATION)))),
        Panel.table(
            "circuit-breakers",
            "Circuit Breaker Status",
            List.of("failure rate"),
            breakers(querier)));
  }

  private static String layer(Labels labels) {
    return labels.get("layer");
  }

  private static String state(Map<String, Figure> states, String breaker) {
    for (String state : List.of("open", "half_open", "disabled")) {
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
        .forEach(
            (name, failures) -> {
              String state = state(states, name);
              boolean shouldOpen = !state.endsWith("open") && failures.value() >= OPEN_THRESHOLD;
              Severity severity = shouldOpen ? Severity.ALERT : Severity.OK;
              double failureRate =
                  failures.value() < 0 ? Double.NaN : failures.value(); // too few calls
              rows.add(
                  new Row(
                      name,
                      List.of(new Figure(failureRate, Unit.SHARE, Limits.NONE, severity, FAILURES)),
                      shouldOpen ? state + ", should be open" : state));
            });
    return rows;
  }
}
