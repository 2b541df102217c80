package dev.skew.observe.dashboard;

import java.util.function.UnaryOperator;

/** The PromQL that the dashboards of applications share. */
final class AppQueries {
  static final String PROBE_SUCCESS = "avg by (instance) (avg_over_time(probe_success[1m]))";

  private AppQueries() {}

  /** Adds the label {@code app}: the instance without its port and its number or pod suffix. */
  static String withApp(String query) {
    return """
        label_replace(%s,
          "app", "$1", "instance", "(.+?)(-[0-9]+|%s)?(:.*)?")"""
        .formatted(query, ChangeMarkers.POD_SUFFIX);
  }

  /** Sums by labels, which can include {@code app}. */
  static String sumBy(String labels, String query) {
    return "sum by (%s) (%s)".formatted(labels, withApp(query));
  }

  /**
   * Matches one part, such as {@code count}, of the request histograms of servers and ingresses.
   */
  static String served(String part) {
    return "__name__=~\"http_server_request_duration_seconds_%s|nginx_ingress_controller_request_duration_seconds_%s\""
        .formatted(part, part);
  }

  /**
   * Restricts a query to some statuses. Servers and ingresses name that label differently, and
   * series without either label give no value.
   *
   * @param codes a regular expression
   * @param query builds the query from a matcher for the status
   */
  static String withStatus(String codes, UnaryOperator<String> query) {
    String ofServers = query.apply("http_response_status_code=~\"" + codes + "\"");
    String ofIngresses = query.apply("status=~\"" + codes + "\"");
    return "(%s\n  or %s)".formatted(ofServers, ofIngresses);
  }

  /** A ratio that is 0 if the part has no series. */
  static String ratio(String part, String whole) {
    return "(%s\n  or 0 * %s)\n/ %s".formatted(part, whole, whole);
  }
}
