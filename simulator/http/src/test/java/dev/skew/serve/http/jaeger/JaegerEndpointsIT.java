package dev.skew.serve.http.jaeger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.RunningServer;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A drill in which, from 10 s on, the clock of orders is 3 s behind and its provider fails. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JaegerEndpointsIT {

  static final String SCENARIO =
      """
      name: traced
      duration: 1m
      topology:
        nodes: [{ role: service, service: web }, { role: service, service: orders }, { role: service, service: pay }, { role: client }]
      services:
        graph:
          - { name: web, endpoints: [{ name: POST /buy, calls: [orders] }] }
          - { name: orders, endpoints: [{ name: POST /orders, calls: [pay] }] }
          - { name: pay, work: 5ms, external: {} }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      timeline:
        - { at: 10s, fault: chaos time jump --by -3s --nodes orders-0 }
        - { at: 10s, fault: chaos service fail --service pay --share 100% }
      """;

  private RunningServer server;
  private String path;
  private String onCall;
  private Instant before;

  @BeforeAll
  void runDrill(@TempDir Path directory) {
    server = new RunningServer(directory, "");
    before = Instant.now();
    JsonNode created =
        server.post(
            "/api/sandboxes",
            JsonText.of(Map.of("scenario", SCENARIO, "seed", 1, "speed", 0, "drill", true)));
    path = "/api/sandboxes/" + created.get("id").asText();
    onCall = created.at("/tokens/onCall").asText();
    server.runTo(path, 14, created.at("/tokens/trainer").asText());
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private HttpResponse<String> send(String route) {
    return server.send("GET", path + route, "", onCall);
  }

  private JsonNode get(String route) {
    return RunningServer.json(send("/jaeger/api/" + route));
  }

  private List<String> ids(String query) {
    return get("traces?" + query).get("data").findValuesAsText("traceID").stream()
        .distinct()
        .toList();
  }

  private List<String> ownIds(String query) {
    return RunningServer.json(send("/traces?limit=200&" + query)).findValuesAsText("traceId");
  }

  @Test
  void listsTheServicesThatReportSpansAndTheirOperations() {
    assertThat(get("services"))
        .hasToString(
            "{\"data\":[\"orders\",\"web\"],\"total\":2,\"limit\":0,\"offset\":0,\"errors\":null}");
    assertThat(get("services/web/operations").get("data"))
        .hasToString("[\"POST /buy\",\"POST /orders\"]");
    assertThat(get("operations?service=web&spanKind=client").get("data"))
        .hasToString("[{\"name\":\"POST /orders\",\"spanKind\":\"client\"}]");
    assertThat(get("v3/services").get("services")).hasToString("[\"orders\",\"web\"]");
    assertThat(get("v3/operations?service=web&span_kind=server").get("operations"))
        .hasToString("[{\"name\":\"POST /buy\",\"spanKind\":\"server\"}]");
  }

  @Test
  void aTraceMovesToWallTimeAndKeepsItsDurationsAndClockSkew() {
    String id = ownIds("errors=true").get(0);
    JsonNode own = RunningServer.json(send("/traces/" + id)).get("spans");

    JsonNode spans = get("traces/" + id).at("/data/0/spans");

    long start = spans.at("/0/startTime").asLong();
    // The 14 skipped seconds end at the time of the fast-forward.
    Instant end = Instant.parse(RunningServer.json(send("")).get("date").asText());
    Duration age = Duration.between(Instant.parse(own.at("/0/start").asText()), end);
    assertThat(Instant.ofEpochMilli(start / 1_000).plus(age))
        .isBetween(before.minusSeconds(2), Instant.now());
    assertThat(spans).hasSameSizeAs(own);
    for (int i = 0; i < own.size(); i++) {
      assertThat(spans.get(i).get("duration").asLong() - own.get(i).get("seconds").asDouble() * 1e6)
          .isBetween(-1.0, 0.001);
      assertThat(
              spans.get(i).get("startTime").asLong()
                  - start
                  - own.get(i).get("offset").asDouble() * 1e6)
          .isBetween(-1.0, 1.0);
    }
    assertThat(spans.at("/2/startTime").asLong() - start).isBetween(-3_100_000L, -2_900_000L);
    assertThat(spans.at("/2/references/0/spanID")).isEqualTo(spans.at("/1/spanID"));
    assertThat(get("traces/" + id.substring(0, 16)).at("/data/0/spans")).isEqualTo(spans);
  }

  @Test
  void oneSpanMustMeetAllConditions() {
    List<String> failed = ownIds("errors=true");
    String tags = URLEncoder.encode("{\"error\":\"true\",\"server.address\":\"pay\"}", UTF_8);

    assertThat(failed).isNotEmpty();
    assertThat(ids("service=orders&tags=" + tags)).isEqualTo(failed);
    assertThat(ids("service=web&tags=" + tags)).isEmpty();
    assertThat(ids("service=web&tag=error:true&limit=2")).isEqualTo(failed.subList(0, 2));
    assertThat(ids("service=web&tag=service.instance.id:web-0")).isEqualTo(ownIds(""));
    assertThat(ids("service=web&operation=POST")).isEmpty();
    assertThat(ids("service=web&operation=POST+/buy&minDuration=8ms"))
        .isNotEmpty()
        .isEqualTo(ownIds("operation=/buy&minDuration=8ms"));
    assertThat(ids("service=web&maxDuration=1us")).isEmpty();
  }

  @Test
  void timeParametersAreInWallTime() {
    long earlier = before.minusSeconds(60).toEpochMilli() * 1_000;
    long later = earlier + 3_600_000_000L;

    assertThat(ids("service=web&start=" + earlier + "&end=" + later)).isEqualTo(ownIds(""));
    assertThat(ids("service=web&end=" + earlier)).isEmpty();
    assertThat(ids("service=web&start=" + later)).isEmpty();
    assertThat(ids("service=web&lookback=1h")).isEqualTo(ownIds(""));
    assertThat(ids("service=web&lookback=1m&end=" + later)).isEmpty();
  }

  @Test
  void dependenciesCountTheCallsBetweenServices() {
    JsonNode links = get("dependencies?lookback=600000&service=orders").get("data");

    assertThat(links).hasSize(1);
    assertThat(links.at("/0/parent").asText() + ">" + links.at("/0/child").asText())
        .isEqualTo("web>orders");
    assertThat(links.at("/0/callCount").asInt())
        .isEqualTo(
            get("traces?service=web").findValuesAsText("value").stream()
                    .filter("server"::equals)
                    .count()
                - ownIds("").size());
    assertThat(get("dependencies?endTs=1000").get("data")).isEmpty();
    assertThat(get("dependencies?service=pay").get("data")).isEmpty();
  }

  @Test
  void theExportAndVersion3AreOtlp() {
    String id = ownIds("errors=true").get(0);

    JsonNode export = get("traces/" + id + "?format=otlp");

    JsonNode root = export.at("/resourceSpans/0/scopeSpans/0/spans/0");
    assertThat(export.at("/resourceSpans/0/resource").toString())
        .contains("{\"key\":\"service.name\",\"value\":{\"stringValue\":\"web\"}}");
    assertThat(root.toString())
        .contains("\"kind\":2", "\"status\":{\"code\":2}", "{\"intValue\":\"50")
        .doesNotContain("parentSpanId");
    assertThat(Long.parseLong(root.get("startTimeUnixNano").textValue()) / 1_000)
        .isEqualTo(get("traces/" + id).at("/data/0/spans/0/startTime").asLong());
    assertThat(get("traces?format=otlp&tag=error:true&limit=1")).isEqualTo(export);
    assertThat(get("v3/traces/" + id).get("result")).isEqualTo(export);
    assertThat(
            get("v3/traces?query.service_name=web&query.search_depth=1&query.attributes="
                    + URLEncoder.encode("{\"error\":\"true\"}", UTF_8)
                    + "&query.start_time_min=2000-01-01T00:00:00.5+01:00"
                    + "&query.start_time_max=9999-01-01T00:00:00Z")
                .get("result"))
        .isEqualTo(export);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          traces | 400 | "errors":[{"code":400,"msg":"parameter 'service' is required"}]
          traces?service=web&start=x | 400 | unable to parse param 'start'
          traces?service=web&lookback=x | 400 | unable to parse param 'lookback'
          traces?service=web&minDuration=2s&maxDuration=1s | 400 | should be greater
          traces?service=web&tag=error | 400 | malformed 'tag'
          traces?service=web&tags=%5B%5D | 400 | malformed 'tags'
          traces?service=web&format=xml | 400 | format must be otlp
          traces?traceID=abc | 200 | "msg":"trace not found"
          traces/xyz | 400 | hexadecimal
          traces/abc | 404 | "msg":"trace not found"
          metrics/calls | 404 | unknown route
          v3/traces | 400 | {"error":{"httpCode":400,"message":"query.startTimeMin and
          v3/traces?query.startTimeMin=2001-01-01T00:00:00Z&query.startTimeMax=2000-01-01T00:00:00Z | 400 | must be before
          v3/traces?query.startTimeMin=2000-01-01T00:00:00Z&query.startTimeMax=2001-01-01T00:00:00Z&query.filter=x | 400 | not supported
          v3/traces/abc | 404 | "httpCode":404
          """)
  void errorsHaveTheFormatOfJaeger(String route, int status, String text) {
    HttpResponse<String> response = send("/jaeger/api/" + route);

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(text);
  }

  @Test
  void version3FindsABase64IdThatContainsASlash() {
    String id =
        ownIds("").stream().filter(each -> base64(each).contains("/")).findFirst().orElseThrow();

    assertThat(get("v3/traces/" + URLEncoder.encode(base64(id), UTF_8)).findValuesAsText("traceId"))
        .containsOnly(id);
  }

  private static String base64(String id) {
    return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(id));
  }

  @Test
  void version3PrefersTheCurrentNamesAndSummarizesTraces() {
    String id = ownIds("errors=true").get(0);
    String search =
        "?query.startTimeMin=2000-01-01T00:00:00Z&query.startTimeMax=9999-01-01T00:00:00Z"
            + "&query.serviceName=web&query.service_name=other&query.searchDepth=1&query.attributes="
            + URLEncoder.encode("{\"error\":\"true\"}", UTF_8);
    JsonNode trace = get("v3/traces/" + id);

    JsonNode summary = get("v3/trace-summaries" + search).at("/summaries/0");

    assertThat(get("v3/traces" + search)).isEqualTo(trace);
    assertThat(
            get("v3/traces/" + Base64.getUrlEncoder().encodeToString(HexFormat.of().parseHex(id))))
        .isEqualTo(trace);
    assertThat(get("v3/operations?service=web&spanKind=client").findValuesAsText("name"))
        .containsExactly("POST /orders");
    assertThat(summary.get("traceId").asText()).isEqualTo(id);
    assertThat(summary.get("rootOperationName").asText()).isEqualTo("POST /buy");
    assertThat(summary.get("spanCount").asInt()).isEqualTo(trace.findValues("spanId").size());
    assertThat(summary.get("errorSpanCount").asInt()).isEqualTo(trace.findValues("code").size());
    assertThat(summary.get("maxEndTimeUnixNano").textValue())
        .isEqualTo(Collections.max(trace.findValuesAsText("endTimeUnixNano")));
    assertThat(summary.findValuesAsText("name")).containsExactly("orders", "web");
    for (String none : List.of("durationMin=1h", "durationMax=1us", "operationName=other")) {
      assertThat(get("v3/trace-summaries" + search + "&query." + none))
          .hasToString("{\"summaries\":[]}");
    }
  }

  @Test
  void aProfileWithoutTracesIsReported() {
    String scenario = SCENARIO + "monitoring: { traces: false }";
    JsonNode created =
        server.post("/api/sandboxes", JsonText.of(Map.of("scenario", scenario, "speed", 0)));

    HttpResponse<String> response =
        server.send(
            "GET", "/api/sandboxes/" + created.get("id").asText() + "/jaeger/api/services", "", "");

    assertThat(response.statusCode()).isEqualTo(409);
    assertThat(response.body()).contains("the monitoring profile turns traces off");
  }
}
