package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Whether retries make more work than users do. */
final class RetryStorm implements Dashboard {

  /** The share of retries now, as a multiple of the last hour's. */
  static final String MULTIPLIER =
      """
      (sum(rate(requests_total{retry="true"}[1m])) / sum(rate(requests_total[1m])))
        / (sum(rate(requests_total{retry="true"}[1h])) / sum(rate(requests_total[1h])))""";

  private static final String RETRIES = "sum by (layer) (rate(requests_total{retry=\"true\"}[1m]))";

  /** Requests that reach a layer for each thing that a user wanted: what a steady storm shows. */
  static final String AMPLIFICATION =
      """
      sum by (layer) (rate(requests_total[1m]))
        / scalar(sum(rate(requests_total{layer="client", retry="false"}[1m])))""";

  private static final String FAILURES =
      "max by (name) (resilience4j_circuitbreaker_failure_rate) / 100";
  private static final String STATES =
      "max by (name, state) (resilience4j_circuitbreaker_state) == 1";

  static final Limits STORM = Limits.above(2, 5, 10);
  private static final Limits AMPLIFIED = Limits.above(1.5, 3, 10);

  /** From here on a breaker with usual settings opens. */
  private static final double OPENS_AT = 0.5;

  @Override
  public String name() {
    return "retry-storm";
  }

  @Override
  public String title() {
    return "Retry Storm Radar";
  }

  @Override
  public List<Panel> panels(Readings readings) {
    return List.of(
        Panel.figures(
            "Retry Rate Multiplier",
            "below 2x the 1h baseline",
            new Row("all layers", readings.figure(Unit.FACTOR, STORM, MULTIPLIER))),
        Panel.table(
            "Storm Components",
            List.of("retries", "amplification"),
            Readings.join(
                List.of(
                    readings.figures(RetryStorm::layer, Unit.PER_SECOND, Limits.NONE, RETRIES),
                    readings.figures(RetryStorm::layer, Unit.FACTOR, AMPLIFIED, AMPLIFICATION)))),
        Panel.table("Circuit Breaker Status", List.of("failure rate"), breakers(readings)));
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

  private static List<Row> breakers(Readings readings) {
    Map<String, Figure> states =
        readings.figures(
            labels -> labels.get("name") + " " + labels.get("state"),
            Unit.COUNT,
            Limits.NONE,
            STATES);
    List<Row> rows = new ArrayList<>();
    readings
        .figures(labels -> labels.get("name"), Unit.SHARE, Limits.NONE, FAILURES)
        .forEach(
            (name, failures) -> {
              String state = state(states, name);
              boolean shouldOpen = !state.endsWith("open") && failures.value() >= OPENS_AT;
              Severity severity = shouldOpen ? Severity.ALERT : Severity.OK;
              double share = failures.value() < 0 ? Double.NaN : failures.value(); // too few calls
              rows.add(
                  new Row(
                      name,
                      List.of(new Figure(share, Unit.SHARE, Limits.NONE, severity, FAILURES)),
                      shouldOpen ? state + ", should be open" : state));
            });
    return rows;
  }
}
