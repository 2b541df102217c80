package dev.skew.serve.prometheus;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlRangeException;
import dev.skew.observe.promql.PromqlTimeoutException;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.serve.prometheus.ApiException.Kind;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Implements the Prometheus API below {@code /api/v1/} for one sandbox. Formats, status codes and
 * messages were checked against Prometheus 2.42; newer parameters follow version 3.
 *
 * <p>The run must not advance during a request.
 */
public final class PrometheusApi {

  private static final Pattern LABEL_VALUES = Pattern.compile("label/(.+)/values");

  private static final List<String> GET_ONLY = List.of("GET");
  private static final List<String> GET_OR_POST = List.of("GET", "POST");

  private final Map<String, Endpoint> endpoints;
  private final SeriesEndpoints series;
  private final Endpoint plainRules;

  private record Endpoint(List<String> methods, Function<ApiParameters, ApiResult> handler) {}

  /**
   * @param clock converts the times of requests and responses
   * @param nowMillis the run's current virtual time, since the epoch
   */
  public PrometheusApi(
      Monitoring monitoring, ClockMap clock, LongSupplier nowMillis, QueryLimits limits) {
    QueryAnnotations annotations = QueryAnnotations.of(monitoring);
    PromqlOptions options = monitoring.profile().promqlOptions();
    QueryEndpoints queries =
        new QueryEndpoints(monitoring.series(), clock, nowMillis, limits, annotations, options);
    RuleEndpoints rules =
        new RuleEndpoints(monitoring, clock, rule -> annotations.infos(rule, monitoring.rules()));
    this.plainRules =
        new Endpoint(GET_ONLY, new RuleEndpoints(monitoring, clock, rule -> List.of())::rules);
    TargetEndpoints targets = new TargetEndpoints(monitoring, clock);
    this.series = new SeriesEndpoints(monitoring.series(), clock, nowMillis, options);
    // status/flags is omitted, because some Grafana releases take a server that has it for Thanos.
    this.endpoints =
        Map.ofEntries(
            Map.entry("query", new Endpoint(GET_OR_POST, queries::query)),
            Map.entry("query_range", new Endpoint(GET_OR_POST, queries::queryRange)),
            Map.entry("query_exemplars", new Endpoint(GET_OR_POST, queries::exemplars)),
            Map.entry("format_query", new Endpoint(GET_OR_POST, queries::format)),
            Map.entry("series", new Endpoint(GET_OR_POST, series::series)),
            Map.entry("labels", new Endpoint(GET_OR_POST, series::labelNames)),
            Map.entry("metadata", new Endpoint(GET_ONLY, series::metadata)),
            Map.entry("rules", new Endpoint(GET_ONLY, rules::rules)),
            Map.entry("alerts", new Endpoint(GET_ONLY, parameters -> rules.alerts())),
            Map.entry("targets", new Endpoint(GET_ONLY, targets::targets)),
            Map.entry("status/buildinfo", new Endpoint(GET_ONLY, parameters -> buildInfo())));
  }

  /**
   * Handles one request.
   *
   * @param path the decoded path after {@code /api/v1/}
   * @param parameters the query and form parameters
   * @param lintsRules whether a list of rules has their lint notes
   */
  public ApiHttpResponse handle(
      String method, String path, Map<String, List<String>> parameters, boolean lintsRules) {
    Endpoint endpoint = !lintsRules && path.equals("rules") ? plainRules : endpoint(path);
    if (endpoint == null) {
      return ApiHttpResponse.NOT_FOUND;
    }
    if (!endpoint.methods().contains(method)) {
      return ApiHttpResponse.methodNotAllowed(endpoint.methods());
    }
    try {
      return success(endpoint.handler().apply(new ApiParameters(parameters)));
    } catch (ApiException e) {
      return error(e);
    } catch (PromqlException e) {
      return error(toApiException(e));
    }
  }

  private @Nullable Endpoint endpoint(String path) {
    Matcher label = LABEL_VALUES.matcher(path);
    if (label.matches()) {
      String name = EscapedName.decode(label.group(1));
      return new Endpoint(GET_ONLY, parameters -> series.labelValues(name, parameters));
    }
    return endpoints.get(path);
  }

  private static ApiException toApiException(PromqlException e) {
    String message = String.valueOf(e.getMessage());
    if (e instanceof PromqlRangeException range) {
      return range.parameter().isEmpty()
          ? new ApiException(Kind.BAD_DATA, message)
          : ApiException.ofParameter(range.parameter(), message);
    }
    return new ApiException(
        e instanceof PromqlTimeoutException ? Kind.TIMEOUT : Kind.EXECUTION, message);
  }

  /**
   * Grafana selects its requests by version, and would take a {@code features} key to mean Mimir.
   */
  private static ApiResult buildInfo() {
    return ApiResult.of(
        json -> {
          json.put("version", "3.0.0").put("revision", "skew");
          for (String key : List.of("branch", "buildUser", "buildDate", "goVersion")) {
            json.put(key, "");
          }
        });
  }

  private static ApiHttpResponse success(ApiResult result) {
    return json(
        200,
        json ->
            json.put("status", "success")
                .put("data", result.data())
                .putUnlessEmpty("warnings", result.warnings())
                .putUnlessEmpty("infos", result.infos()));
  }

  private static ApiHttpResponse error(ApiException e) {
    return json(
        e.kind().status,
        json ->
            json.put("status", "error")
                .putLowerCase("errorType", e.kind())
                .put("error", e.getMessage()));
  }

  private static ApiHttpResponse json(int status, JsonObject.Fields fields) {
    return ApiHttpResponse.json(status, JsonText.utf8(fields));
  }
}
