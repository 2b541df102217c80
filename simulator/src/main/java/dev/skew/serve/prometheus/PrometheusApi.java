package dev.skew.serve.prometheus;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlRangeException;
import dev.skew.observe.promql.PromqlTimeoutException;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.serve.prometheus.ApiException.Kind;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Answers what is asked below {@code /api/v1/} of a Prometheus, from the monitoring system of one
 * sandbox. Shapes, codes and words were held beside those of a real Prometheus 2.42; parameters
 * that came later are those of 3.
 *
 * <p>It reads what a run writes, so the run must not go on while it answers.
 */
public final class PrometheusApi {

  private static final Pattern LABEL_VALUES = Pattern.compile("label/(.+)/values");

  private static final List<String> READ = List.of("GET");
  private static final List<String> READ_OR_FORM = List.of("GET", "POST");

  private final Map<String, Endpoint> endpoints;
  private final SeriesEndpoints series;

  private record Endpoint(List<String> methods, Function<Parameters, ApiResult> handler) {}

  /**
   * An interface to one run.
   *
   * @param clock by which people ask, and are answered
   * @param nowMillis where the run stands, in virtual time since the epoch
   */
  public PrometheusApi(
      Monitoring monitoring, ClockMap clock, LongSupplier nowMillis, QueryLimits limits) {
    WallDates dates = new WallDates(clock);
    long scrapeMillis = monitoring.scrapeSettings().intervalNanos() / SimTime.MILLISECOND;
    Remarks remarks = new Remarks(monitoring.series(), scrapeMillis);
    PromqlOptions options = monitoring.profile().promqlOptions();
    QueryEndpoints queries =
        new QueryEndpoints(monitoring.series(), clock, nowMillis, limits, remarks, options);
    RuleEndpoints rules = new RuleEndpoints(monitoring, dates, remarks);
    TargetEndpoints targets = new TargetEndpoints(monitoring, dates);
    this.series = new SeriesEndpoints(monitoring.series(), clock, nowMillis, options);
    // There is no status/flags: some releases of Grafana take whoever has it for Thanos.
    this.endpoints =
        Map.ofEntries(
            Map.entry("query", new Endpoint(READ_OR_FORM, queries::query)),
            Map.entry("query_range", new Endpoint(READ_OR_FORM, queries::queryRange)),
            Map.entry("query_exemplars", new Endpoint(READ_OR_FORM, queries::exemplars)),
            Map.entry("format_query", new Endpoint(READ_OR_FORM, queries::format)),
            Map.entry("series", new Endpoint(READ_OR_FORM, series::series)),
            Map.entry("labels", new Endpoint(READ_OR_FORM, series::labelNames)),
            Map.entry("metadata", new Endpoint(READ, series::metadata)),
            Map.entry("rules", new Endpoint(READ, rules::rules)),
            Map.entry("alerts", new Endpoint(READ, parameters -> rules.alerts())),
            Map.entry("targets", new Endpoint(READ, targets::targets)),
            Map.entry("status/buildinfo", new Endpoint(READ, parameters -> buildInfo())));
  }

  /**
   * Answers one request.
   *
   * @param path what stands behind {@code /api/v1/}, decoded
   * @param parameters of the query string and of a form, together
   */
  public ApiAnswer answer(String method, String path, Map<String, List<String>> parameters) {
    Endpoint endpoint = endpoint(path);
    if (endpoint == null) {
      return ApiAnswer.NO_SUCH_PATH;
    }
    if (!endpoint.methods().contains(method)) {
      return ApiAnswer.methodNotAllowed(endpoint.methods());
    }
    try {
      return success(endpoint.handler().apply(new Parameters(parameters)));
    } catch (ApiException e) {
      return error(e);
    } catch (PromqlException e) {
      return error(reasonOf(e));
    }
  }

  private @Nullable Endpoint endpoint(String path) {
    Matcher label = LABEL_VALUES.matcher(path);
    if (label.matches()) {
      String name = EscapedName.decode(label.group(1));
      return new Endpoint(READ, parameters -> series.labelValues(name, parameters));
    }
    return endpoints.get(path);
  }

  private static ApiException reasonOf(PromqlException e) {
    String message = String.valueOf(e.getMessage());
    if (e instanceof PromqlRangeException range) {
      return range.parameter().isEmpty()
          ? new ApiException(Kind.BAD_DATA, message)
          : ApiException.ofParameter(range.parameter(), message);
    }
    return new ApiException(
        e instanceof PromqlTimeoutException ? Kind.TIMEOUT : Kind.EXECUTION, message);
  }

  /** By the version Grafana chooses what it asks; a key {@code features} would make it Mimir. */
  private static ApiResult buildInfo() {
    return ApiResult.of(
        json -> {
          json.writeStartObject();
          json.writeStringField("version", "3.0.0");
          json.writeStringField("revision", "skew");
          for (String key : List.of("branch", "buildUser", "buildDate", "goVersion")) {
            json.writeStringField(key, "");
          }
          json.writeEndObject();
        });
  }

  private static ApiAnswer success(ApiResult result) {
    return json(
        200,
        json -> {
          json.writeStringField("status", "success");
          json.writeFieldName("data");
          result.data().writeTo(json);
          Json.writeUnlessEmpty("warnings", result.warnings(), json);
          Json.writeUnlessEmpty("infos", result.infos(), json);
        });
  }

  private static ApiAnswer error(ApiException e) {
    return json(
        e.kind().status(),
        json -> {
          json.writeStringField("status", "error");
          json.writeStringField("errorType", e.kind().wireName());
          json.writeStringField("error", e.getMessage());
        });
  }

  private static ApiAnswer json(int status, JsonText.Content fields) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    JsonText.object(body, fields);
    return ApiAnswer.json(status, body.toByteArray());
  }
}
