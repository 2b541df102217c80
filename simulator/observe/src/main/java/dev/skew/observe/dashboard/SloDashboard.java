package dev.skew.observe.dashboard;

import static dev.skew.observe.dashboard.AppQueries.ratio;
import static dev.skew.observe.dashboard.AppQueries.served;
import static dev.skew.observe.dashboard.AppQueries.sumBy;
import static dev.skew.observe.dashboard.AppQueries.withApp;
import static dev.skew.observe.dashboard.AppQueries.withStatus;
import static dev.skew.observe.dashboard.Limits.warnAbove;
import static dev.skew.observe.dashboard.Limits.warnBelow;
import static dev.skew.observe.dashboard.PanelDefinition.table;

import dev.skew.observe.dashboard.PanelDefinition.Query;
import dev.skew.observe.promql.Durations;
import java.util.ArrayList;
import java.util.List;

/** How well the services that users call meet two objectives over 30 days. */
final class SloDashboard {
  private static final String PERIOD = "30d";

  /** The services that users call, including one that has gone down. */
  private static final String ENTRIES = withApp("last_over_time(user_requests_total[1h])");

  // The thresholds of the Site Reliability Workbook, chapter 5.
  private static final Limits FAST_BURN = warnAbove(1).withAlert(6).withPage(14.4);
  private static final Limits SLOW_BURN = warnAbove(1).withAlert(3).withPage(6);

  private enum Objective {
    AVAILABILITY("{app} availability", 0.001),
    LATENCY("{app} latency", 0.01);

    private final String row;

    /** The fraction of requests that may be bad. */
    private final double budget;

    Objective(String row, double budget) {
      this.row = row;
      this.budget = budget;
    }

    Query burnRate(String window) {
      return Query.of(window, Unit.FACTOR, burn(window)).withRow(row).withWindow(window);
    }

    Query budgetSpent(String window) {
      long windowsPerPeriod = seconds(PERIOD) / seconds(window);
      return Query.of("spent in " + window, Unit.SHARE, burn(window) + " / " + windowsPerPeriod)
          .withRow(row)
          .withWindow(window);
    }

    Query budgetLeft() {
      return Query.of("left of " + PERIOD, Unit.SHARE, "1 - " + burn(PERIOD))
          .withRow(row)
          .withWindow(PERIOD);
    }

    /** The rate at which the budget is spent. At 1, it lasts exactly one period. */
    private String burn(String window) {
      String badShare =
          switch (this) {
            case AVAILABILITY -> failedShare(window);
            case LATENCY -> slowShare(window);
          };
      return badShare + " / " + budget;
    }
  }

  private SloDashboard() {}

  static DashboardDefinition definition() {
    return new DashboardDefinition(
        "slo",
        "SLO",
        ServicesDashboard.SCOPE,
        List.of(
            indicators(),
            burnRates(),
            errorBudget(),
            seenFromOutside().optional(),
            PanelDefinition.RECENT_CHANGES));
  }

  /** The thresholds correspond to burn rates of 1 and 14.4. */
  private static PanelDefinition indicators() {
    Query availability =
        Query.of("availability (1m)", Unit.SHARE, "1 - " + failedShare("1m"))
            .withLimits(warnBelow(0.999).withPage(0.9856));
    Query latency =
        Query.of("within 500 ms (1m)", Unit.SHARE, "1 - " + slowShare("1m"))
            .withLimits(warnBelow(0.99).withPage(0.856));
    return table("indicators", "Service Level Indicators", "{app}", availability, latency)
        .withTarget("99.9 % without a 5xx status, and 99 % of those within 500 ms");
  }

  private static PanelDefinition burnRates() {
    List<Query> queries = new ArrayList<>();
    for (Objective objective : Objective.values()) {
      queries.add(objective.burnRate("5m").withLimits(FAST_BURN));
      queries.add(objective.burnRate("1h").withLimits(FAST_BURN));
      queries.add(objective.burnRate("6h").withLimits(SLOW_BURN));
    }
    return PanelDefinition.of("burn-rates", "Burn Rates", PanelDefinition.Type.WINDOWS, queries)
        .withSubjects(ENTRIES)
        .withTarget("at most 1x");
  }

  private static PanelDefinition errorBudget() {
    List<Query> queries = new ArrayList<>();
    for (Objective objective : Objective.values()) {
      queries.add(objective.budgetSpent("5m"));
      queries.add(objective.budgetSpent("1h"));
      queries.add(objective.budgetSpent("1d"));
      queries.add(objective.budgetLeft().withLimits(warnBelow(0.25).withPage(0)));
    }
    return PanelDefinition.of("error-budget", "Error Budget", PanelDefinition.Type.WINDOWS, queries)
        .withSubjects(ENTRIES);
  }

  /** A service that is down or unreachable counts no errors, but its callers do. */
  private static PanelDefinition seenFromOutside() {
    String ofClients =
        """
        sum by (destination) (rate(request_outcomes_total{job="client", outcome="success"}[1m]))
        / sum by (destination) (rate(request_outcomes_total{job="client"}[1m]))
        and on (destination) label_replace(%s, "destination", "$1", "app", "(.+)")"""
            .formatted(ENTRIES);
    return PanelDefinition.of(
        "outside",
        "Seen from Outside",
        PanelDefinition.Type.LIST,
        List.of(
            succeeded(ofClients).withRow("clients of {destination}"),
            succeeded(AppQueries.PROBE_SUCCESS).withRow("{instance}")));
  }

  private static Query succeeded(String share) {
    return Query.of("succeeded (1m)", Unit.SHARE, share).withLimits(warnBelow(0.95).withPage(0.7));
  }

  private static String failedShare(String window) {
    return ofEntries(ratio(responses("5..", window), responses("[1-5]..", window)));
  }

  /** Errors are often fast, so they are left out. */
  private static String slowShare(String window) {
    String fast =
        withStatus(
            "[1-4]..",
            status -> rate("{%s, %s, le=\"0.5\"}".formatted(served("bucket"), status), window));
    return ofEntries("1 - %s\n/ %s".formatted(fast, responses("[1-4]..", window)));
  }

  private static String ofEntries(String query) {
    return "(%s\nand on (app) %s)".formatted(query, ENTRIES);
  }

  private static String responses(String codes, String window) {
    return withStatus(codes, status -> rate("{%s, %s}".formatted(served("count"), status), window));
  }

  /**
   * The series of a status appears with its first response, so PromQL's {@code rate} alone would
   * miss a first burst of errors. A series that is new in the window counts from zero.
   */
  private static String rate(String counter, String window) {
    String fromZero = "max_over_time(%s[%s]) / %s".formatted(counter, window, seconds(window));
    String existed = counter + " offset " + window;
    String wasScraped = "up offset " + window + " == 1";
    String ofNewSeries = fromZero + "\n    unless " + existed + " and on (instance) " + wasScraped;
    return sumBy("app", "%s\n  or rate(%s[%s])".formatted(ofNewSeries, counter, window));
  }

  private static long seconds(String window) {
    return Durations.parse(window) / 1_000;
  }
}
