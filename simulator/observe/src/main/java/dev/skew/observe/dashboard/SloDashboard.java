package dev.skew.observe.dashboard;

import static dev.skew.observe.dashboard.AppQueries.ANY_STATUS;
import static dev.skew.observe.dashboard.AppQueries.FAILED;
import static dev.skew.observe.dashboard.AppQueries.NOT_FAILED;
import static dev.skew.observe.dashboard.AppQueries.ratio;
import static dev.skew.observe.dashboard.AppQueries.served;
import static dev.skew.observe.dashboard.AppQueries.sum;
import static dev.skew.observe.dashboard.AppQueries.withApp;
import static dev.skew.observe.dashboard.AppQueries.withStatus;

import dev.skew.observe.promql.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Shows how well the services that users call meet two objectives over 30 days. */
final class SloDashboard {

  private static final String PERIOD = "30d";

  /** The services that users call, including one that has gone down. */
  private static final String ENTRIES = withApp("last_over_time(user_requests_total[1h])");

  /** The thresholds of the Site Reliability Workbook, chapter 5. */
  private static final Limits FAST_BURN_LIMITS = Limits.above(1, 6, 14.4);

  private static final Limits SLOW_BURN_LIMITS = Limits.above(1, 3, 6);

  private SloDashboard() {}

  private enum Objective {
    AVAILABILITY("availability", "0.001"),
    LATENCY("latency", "0.01");

    final String label;

    /** The fraction of bad requests that it allows. */
    final String budget;

    Objective(String label, String budget) {
      this.label = label;
      this.budget = budget;
    }

    /** The fraction of bad requests. Errors are often fast, so latency leaves them out. */
    String bad(String window) {
      UnaryOperator<String> responses =
          codes -> withStatus(codes, status -> requests(served("count", status), window));
      String ratio =
          this == AVAILABILITY
              ? ratio(responses.apply(FAILED), responses.apply(ANY_STATUS))
              : "1 - "
                  + withStatus(
                      NOT_FAILED,
                      status -> requests(served("bucket", status, "le=\"0.5\""), window))
                  + "\n/ "
                  + responses.apply(NOT_FAILED);
      return "(%s\nand on (app) %s)".formatted(ratio, ENTRIES);
    }

    /** The rate at which the budget is spent; at 1 it lasts exactly for the period. */
    String burn(String window) {
      return bad(window) + " / " + budget;
    }
  }

  /** A column that needs data for a whole window. */
  private record Windowed(
      String title, String window, Unit unit, Limits limits, Function<Objective, String> query) {}

  static List<Panel> panels(DashboardQuerier querier) {
    Panel indicators =
        querier.table(
            "indicators",
            "Service Level Indicators",
            labels -> labels.get("app"),
            new Column(
                "availability (1m)",
                Unit.SHARE,
                Limits.below(0.999, 0.9856),
                "1 - " + Objective.AVAILABILITY.bad("1m")),
            new Column(
                "within 500 ms (1m)",
                Unit.SHARE,
                Limits.below(0.99, 0.856),
                "1 - " + Objective.LATENCY.bad("1m")));
    Set<String> entries =
        querier.figures(labels -> labels.get("app"), Unit.COUNT, Limits.NONE, ENTRIES).keySet();
    List<Windowed> burnRates =
        List.of(
            burnRate("5m", FAST_BURN_LIMITS),
            burnRate("1h", FAST_BURN_LIMITS),
            burnRate("6h", SLOW_BURN_LIMITS));
    List<Windowed> budget =
        List.of(
            spent("5m"),
            spent("1h"),
            spent("1d"),
            new Windowed(
                "left of " + PERIOD,
                PERIOD,
                Unit.SHARE,
                Limits.below(0.25, 0),
                objective -> "1 - " + objective.burn(PERIOD)));
    Stream<Panel> optional = Stream.of(outside(querier), ChangeMarkers.panel(querier));
    return Stream.concat(
            Stream.of(
                indicators.withTarget(
                    "99.9 % without a 5xx status, and 99 % of those within 500 ms"),
                windowed(querier, "burn-rates", "Burn Rates", entries, burnRates)
                    .withTarget("at most 1x"),
                windowed(querier, "error-budget", "Error Budget", entries, budget)),
            optional.filter(panel -> !panel.rows().isEmpty()))
        .toList();
  }

  private static Windowed burnRate(String window, Limits limits) {
    return new Windowed(window, window, Unit.FACTOR, limits, objective -> objective.burn(window));
  }

  private static Windowed spent(String window) {
    long windows = Durations.parse(PERIOD) / Durations.parse(window);
    return new Windowed(
        "spent in " + window,
        window,
        Unit.SHARE,
        Limits.NONE,
        objective -> objective.burn(window) + " / " + windows);
  }

  /** An entry that is down or unreachable counts no errors, but its callers do. */
  private static Panel outside(DashboardQuerier querier) {
    String outcomes = "sum by (destination) (rate(request_outcomes_total{job=\"client\"%s}[1m]))";
    String clients =
        "%s\n/ %s\nand on (destination) label_replace(%s, \"destination\", \"$1\", \"app\", \"(.+)\")"
            .formatted(
                outcomes.formatted(", outcome=\"success\""), outcomes.formatted(""), ENTRIES);
    Limits limits = Limits.below(0.95, 0.7);
    List<Row> rows = new ArrayList<>();
    querier
        .figures(labels -> "clients of " + labels.get("destination"), Unit.SHARE, limits, clients)
        .forEach((name, figure) -> rows.add(new Row(name, figure)));
    rows.addAll(
        querier.rows(
            "instance",
            Unit.SHARE,
            limits,
            "avg by (instance) (avg_over_time(probe_success[1m]))"));
    return Panel.table("outside", "Seen from Outside", List.of("succeeded (1m)"), rows);
  }

  private static Panel windowed(
      DashboardQuerier querier,
      String id,
      String title,
      Set<String> entries,
      List<Windowed> columns) {
    List<String> uncovered =
        columns.stream()
            .map(Windowed::window)
            .filter(window -> Double.isNaN(querier.value(covers(window))))
            .toList();
    String note =
        uncovered.isEmpty() ? "" : "longer than the data: " + String.join(", ", uncovered);
    Map<String, List<Figure>> cells = new TreeMap<>();
    for (Objective objective : Objective.values()) {
      for (Windowed column : columns) {
        String query = column.query().apply(objective) + "\nand on () " + covers(column.window());
        Map<String, Figure> figures =
            uncovered.contains(column.window())
                ? Map.of()
                : querier.figures(
                    labels -> labels.get("app"), column.unit(), column.limits(), query);
        Figure unknown = querier.unevaluated(column.unit(), column.limits(), query);
        for (String entry : entries) {
          cells
              .computeIfAbsent(entry + " " + objective.label, row -> new ArrayList<>())
              .add(figures.getOrDefault(entry, unknown));
        }
      }
    }
    List<Row> rows = new ArrayList<>();
    cells.forEach((label, figures) -> rows.add(new Row(label, figures, note)));
    return Panel.table(id, title, columns.stream().map(Windowed::title).toList(), rows);
  }

  /** Has a value if there is data from the start of a window. */
  private static String covers(String window) {
    return "count(up offset " + window + ")";
  }

  /**
   * The request rate of each application in a window. The series of a status appears with its first
   * response, so {@code rate} alone would miss a first burst of errors.
   */
  private static String requests(String selector, String window) {
    return sum(
        "app",
        """
        max_over_time(%1$s[%2$s]) / %3$d
            unless %1$s offset %2$s and on (instance) up offset %2$s == 1
          or rate(%1$s[%2$s])"""
            .formatted(selector, window, Durations.parse(window) / 1_000));
  }
}
