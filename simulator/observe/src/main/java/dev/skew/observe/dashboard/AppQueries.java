package dev.skew.observe.dashboard;

import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the queries that group series by application, which they name in the label app. */
final class AppQueries {

  static final String FAILED = "5..";
  static final String NOT_FAILED = "[1-4]..";
  static final String ANY_STATUS = "[1-5]..";

  /** What a deployment adds to the names of its pods. */
  static final String POD_SUFFIX = "-[4-9bcdf]+-[a-z0-9]{5}";

  private AppQueries() {}

  /** Selects one part of the request histograms of servers and ingresses, such as {@code count}. */
  static String served(String part, String... matchers) {
    return either("http_server_request", "nginx_ingress_controller_request", part, matchers);
  }

  /**
   * Applies a query to a matcher of status codes, under the label of servers or else that of
   * ingresses. Series without a status give no value.
   */
  static String withStatus(String codes, UnaryOperator<String> query) {
    return Stream.of("http_response_status_code", "status")
        .map(label -> query.apply(label + "=~\"" + codes + "\""))
        .collect(Collectors.joining("\n  or ", "(", ")"));
  }

  /** Selects one part of two duration histograms, which no process exports with the same labels. */
  static String either(String one, String other, String part, String... matchers) {
    String name =
        "__name__=~\"%1$s_duration_seconds_%3$s|%2$s_duration_seconds_%3$s\""
            .formatted(one, other, part);
    return Stream.concat(Stream.of(name), Stream.of(matchers))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /** Adds the label app, which is the instance without its port and its number or pod suffix. */
  static String withApp(String query) {
    return "label_replace(%s,\n  \"app\", \"$1\", \"instance\", \"(.+?)(%s)?(:.*)?\")"
        .formatted(query, "-[0-9]+|" + POD_SUFFIX);
  }

  static String sum(String labels, String query) {
    return "sum by (%s) (%s)".formatted(labels, labels.startsWith("app") ? withApp(query) : query);
  }

  /** The rate over one minute. */
  static String rate(String labels, String selector) {
    return sum(labels, "rate(" + selector + "[1m])");
  }

  /** A ratio that is 0 if the part has no series. */
  static String ratio(String part, String whole) {
    return "(%1$s\n  or 0 * %2$s)\n/ %2$s".formatted(part, whole);
  }

  static String quantile(double rank, String labels, String buckets) {
    return "histogram_quantile(%s, %s)".formatted(rank, rate(labels + ", le", buckets));
  }
}
