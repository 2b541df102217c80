package dev.skew.monitoring.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.monitoring.api.QueryLimitException.Limit;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.time.ClosedRange;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.input.HistoryException;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.net.URLEncoder;
import java.net.http.HttpConnectTimeoutException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Calls the query API, retries temporary failures and explains permanent ones. */
public final class PrometheusClient {
  public static final int DEFAULT_RETRIES = 3;
  public static final int MAX_RETRIES = 20;

  private static final long FIRST_BACKOFF_MILLIS = 500;
  private static final long MAX_BACKOFF_MILLIS = 30_000;
  private static final long MAX_RETRY_AFTER_MILLIS = 300_000;

  /** How Prometheus, Thanos, Mimir and VictoriaMetrics word their query limits. */
  private static final Pattern LIMIT =
      Pattern.compile(
          "(?i)too many (samples|points|chunks|series)|exceed.{0,60}(limit|maximum)|limit.{0,30}(exceeded|violated)|-search\\.max|larger than max");

  /** How Mimir, Cortex, Thanos and VictoriaMetrics word their limits on the series of a query. */
  private static final Pattern SERIES_LIMIT =
      Pattern.compile(
          "(?i)maximum number of series|series limit|too many series|timeseries exceeds");

  /** Waits before a retry. */
  @FunctionalInterface
  public interface Backoff {
    void await(long millis, String reason) throws InterruptedException;
  }

  private final HttpTransport transport;
  private final Map<String, Optional<ApiResponse>> statuses = new ConcurrentHashMap<>();
  private final RemoteEndpoint endpoint;
  private final int retries;
  private final Backoff backoff;

  public PrometheusClient(HttpTransport transport, int retries, Backoff backoff) {
    this.transport = transport;
    this.endpoint = transport.endpoint();
    this.retries = retries;
    this.backoff = backoff;
  }

  public RemoteEndpoint endpoint() {
    return endpoint;
  }

  public int retries() {
    return retries;
  }

  /** Fails unless the URL serves the query API and accepts the credentials. */
  public void checkAccess() {
    require(call("query", "query=" + URLEncoder.encode("vector(1)", UTF_8)));
  }

  /** Reads a status endpoint, which compatible servers and proxies need not offer. */
  Optional<ApiResponse> status(String name) {
    return statuses.computeIfAbsent(name, key -> optional("status/" + key, ""));
  }

  /** The data of the endpoint {@code status/config}, if the server offers it. */
  public Optional<JsonNode> configuration() {
    return status("config").map(ApiResponse::data);
  }

  private Optional<ApiResponse> optional(String path, String parameters) {
    try {
      return ApiResponse.parse(call(path, parameters).body()).filter(ApiResponse::isSuccess);
    } catch (HistoryException e) {
      return Optional.empty();
    }
  }

  /** What the URL itself serves; empty if that fails, as it may where only the API is offered. */
  public Optional<HttpTransport.Reply> page() {
    try {
      return Optional.of(transport.page());
    } catch (IOException | HistoryException e) {
      return Optional.empty();
    }
  }

  public ApiResponse metricNames(ClosedRange range) {
    return fetch("label/__name__/values", times(range));
  }

  /** Some or all label names of a selector's series, and possibly others. */
  public List<String> labelNames(String selector, ClosedRange range) {
    return list("labels", selector, range);
  }

  /** Some or all values of a label in a selector's series, and possibly others. */
  public List<String> labelValues(String label, String selector, ClosedRange range) {
    return list("label/" + label + "/values", selector, range);
  }

  /** A series limit can apply to a list with a selector too, and a proxy need not offer lists. */
  private List<String> list(String path, String selector, ClosedRange range) {
    for (String match : List.of("&match%5B%5D=" + URLEncoder.encode(selector, UTF_8), "")) {
      Optional<ApiResponse> response = optional(path, times(range) + match);
      if (response.isPresent()) {
        return response.get().values();
      }
    }
    return List.of();
  }

  private static String times(ClosedRange range) {
    return "start=" + seconds(range.firstMillis()) + "&end=" + seconds(range.lastMillis());
  }

  /** The data of an endpoint such as {@code rules}; empty unless the server gives all of it. */
  public Optional<JsonNode> state(String path) {
    return optional(path, "")
        .filter(response -> response.warnings().isEmpty())
        .map(ApiResponse::data);
  }

  /** The series of an instant query, without their samples. The server stops it at the timeout. */
  public ApiResponse instant(String query, long atMillis, Duration timeout) {
    return fetch(
        "query",
        "query=%s&time=%s&timeout=%s"
            .formatted(URLEncoder.encode(query, UTF_8), seconds(atMillis), timeout.toSeconds()));
  }

  /** The version that {@code status/buildinfo} reports, unless that names another program. */
  public Optional<String> version() {
    return status("buildinfo")
        .filter(each -> each.field("application").isEmpty() && !each.field("goVersion").isEmpty())
        .map(each -> each.field("version"));
  }

  /** The types of the metrics, if the server keeps them. */
  public Optional<ApiResponse> metadata() {
    return optional("metadata", "");
  }

  /** The raw samples of a selector in a closed range, and possibly some just before it. */
  public ApiResponse samples(String selector, ClosedRange range) {
    String window = "[" + (range.millis() / 1000 + 1) + "s]";
    return matrix("query", selector + window, "&time=" + seconds(range.lastMillis()));
  }

  public ApiResponse range(String query, ClosedRange range, long stepMillis) {
    // A step in float seconds can be truncated to the millisecond below it.

    return matrix(
        "query_range", query, "&" + times(range) + "&step=" + Durations.format(stepMillis));
  }

  private static String seconds(long millis) {
    return BigDecimal.valueOf(millis, 3).toPlainString();
  }

  private ApiResponse matrix(String path, String query, String times) {
    String parameters = "query=" + URLEncoder.encode(query, UTF_8) + times;
    ApiResponse response = fetch(path, parameters);
    if (!response.field("resultType").equals("matrix")) {
      throw failure(
          "did not return a range vector for "
              + query
              + "; check that it is a Prometheus query API");
    }
    return response;
  }

  /** Asks once more after a partial response. */
  private ApiResponse fetch(String path, String parameters) {
    ApiResponse response = require(call(path, parameters));
    return response.warnings().isEmpty() || retries == 0
        ? response
        : require(call(path, parameters));
  }

  private HttpTransport.Reply call(String path, String parameters) {
    for (int attempt = 0; ; attempt++) {
      long wait = Math.min(MAX_BACKOFF_MILLIS, FIRST_BACKOFF_MILLIS << attempt);
      String problem;
      try {
        HttpTransport.Reply reply = transport.send(path, parameters);
        if (!isTemporary(reply, !parameters.contains("&"))) {
          return reply;
        }
        problem = describe(reply);
        Optional<String> retryAfter = reply.headers().firstValue("Retry-After");
        wait = Math.max(wait, retryAfter.map(PrometheusClient::retryAfterMillis).orElse(0L));
      } catch (IOException e) {
        problem = describe(e);
      }
      if (wait > MAX_RETRY_AFTER_MILLIS) {
        String delay = Durations.format(wait / 1000 * 1000);
        throw failure(problem + "; the server asks to wait " + delay + ", so try again later");
      }
      if (attempt == retries) {
        String attempts = Sentences.count(attempt + 1L, "attempt");
        throw failure(problem + " (" + attempts + "); check the URL and the server");
      }
      try {
        backoff.await(wait, problem);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw failure("interrupted");
      }
    }
  }

  private static boolean isTemporary(HttpTransport.Reply reply, boolean isMinimal) {
    int status = reply.status();
    boolean isServerError = status >= 500 && status != 501;
    return status == 408
        || status == 429
        || (isServerError && (isMinimal || !(isLimit(reply) || isTimeout(reply))));
  }

  private static boolean isLimit(HttpTransport.Reply reply) {
    return reply.status() == 413
        || LIMIT.matcher(reply.text()).find()
        || limit(reply) == Limit.SERIES;
  }

  private static Limit limit(HttpTransport.Reply reply) {
    if (isTimeout(reply)) {
      return Limit.TIME;
    }
    return SERIES_LIMIT.matcher(reply.text()).find() ? Limit.SERIES : Limit.SIZE;
  }

  private static boolean isTimeout(HttpTransport.Reply reply) {
    return reply.status() == 504
        || ApiResponse.parse(reply.body()).filter(ApiResponse::isTimeout).isPresent();
  }

  private static long retryAfterMillis(String value) {
    if (value.matches("\\d{1,12}")) {
      return Long.parseLong(value) * 1000;
    }
    try {
      return Duration.between(
              Instant.now(), ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME))
          .toMillis();
    } catch (DateTimeException e) {
      return 0;
    }
  }

  private ApiResponse require(HttpTransport.Reply reply) {
    int status = reply.status();
    Optional<ApiResponse> response = ApiResponse.parse(reply.body());
    if (status / 100 == 2 && response.filter(ApiResponse::isSuccess).isPresent()) {
      return response.get();
    }
    if (status == 401 || status == 403) {
      throw failure(
          describe(reply)
              + (endpoint.hasCredentials()
                  ? "; check the credentials"
                  : "; supply %s or %s"
                      .formatted(endpoint.option("user"), endpoint.option("bearer-token-file")))
              + ", and for a multi-tenant server %s 'X-Scope-OrgID: TENANT'"
                  .formatted(endpoint.option("header")));
    }
    if (status == 404) {
      throw failure("HTTP 404 for /api/v1/query; check the URL's path prefix, such as /prometheus");
    }
    if (status / 100 == 2 && response.isEmpty()) {
      throw failure(
          isHtml(reply)
              ? "returned an HTML page, probably a login page; check the path prefix, or supply %s or %s"
                  .formatted(endpoint.option("bearer-token-file"), endpoint.option("header"))
              : "returned an invalid or truncated response; check that it is a Prometheus query API");
    }
    if (isLimit(reply) || isTimeout(reply)) {
      throw new QueryLimitException(endpoint + ": " + describe(reply), limit(reply));
    }
    throw failure(describe(reply));
  }

  private static boolean isHtml(HttpTransport.Reply reply) {
    return reply.text().stripLeading().startsWith("<");
  }

  private String describe(HttpTransport.Reply reply) {
    String detail =
        isHtml(reply)
            ? ""
            : ApiResponse.parse(reply.body()).map(ApiResponse::error).orElse(reply.text());
    return "HTTP " + reply.status() + (detail.isBlank() ? "" : ": " + endpoint.sanitize(detail));
  }

  /** Throws for a TLS error, which a retry does not fix. */
  private String describe(IOException e) {
    String message = endpoint.sanitize(String.valueOf(e.getMessage()));
    if (e instanceof SSLException && !message.contains("reset")) {
      throw failure(
          message.contains("PKIX path building")
              ? "the server's certificate is not trusted; supply its CA with "
                  + endpoint.option("ca-file")
              : "TLS error: "
                  + message
                  + "; check the URL's scheme and host name, and "
                  + endpoint.option("ca-file"));
    }
    return e instanceof ConnectException || e instanceof HttpConnectTimeoutException
        ? "cannot connect"
        : "connection failed: " + message;
  }

  private HistoryException failure(String problem) {
    return new HistoryException(endpoint + ": " + problem);
  }
}
