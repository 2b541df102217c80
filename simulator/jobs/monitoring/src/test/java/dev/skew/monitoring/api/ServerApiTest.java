package dev.skew.monitoring.api;

import static dev.skew.monitoring.api.ScriptedServer.reply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.time.ClosedRange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServerApiTest {
  private static final ClosedRange RANGE = new ClosedRange(2_000, 3_000);

  private final ScriptedServer server = new ScriptedServer(reply(404, ""));
  private final HttpTransport transport =
      new HttpTransport(
          new RemoteEndpoint("http://" + server.address()), HttpTransport.DEFAULT_TIMEOUT, null);
  private final List<String> waits = new ArrayList<>();
  private final PrometheusClient client =
      new PrometheusClient(transport, 2, (millis, reason) -> waits.add(millis + " " + reason));

  ServerApiTest() throws IOException {}

  @AfterEach
  void stop() {
    server.close();
  }

  /** Single quotes stand for double ones. */
  private void enqueueData(String... data) {
    for (String each : data) {
      server.enqueue(
          reply(200, ("{'status': 'success', 'data': " + each + "}").replace('\'', '"')));
    }
  }

  private List<String> queries() {
    return server.requests().stream().map(each -> each.getRequestURI().getQuery()).toList();
  }

  @Test
  void httpsForAServerWithoutTlsNamesTheRemedyAndSendsNoCredentials() {
    RemoteEndpoint secure = new RemoteEndpoint("https://ann:secret@" + server.address() + "/p?k=v");
    HttpTransport impatient = new HttpTransport(secure, Duration.ofMillis(300), null);
    PrometheusClient mistaken =
        new PrometheusClient(impatient, 2, (millis, reason) -> waits.add(reason));

    assertThatThrownBy(mistaken::checkAccess)
        .hasMessageEndingWith(
            "/p: the server uses plain HTTP, not HTTPS; replace https:// with http:// in --prometheus");
    assertThat(waits).isEmpty();
    assertThat(server.requests())
        .singleElement()
        .satisfies(
            probe -> {
              assertThat(probe.getRequestURI()).hasToString("/-/ready");
              assertThat(probe.getRequestHeaders().containsKey("Authorization")).isFalse();
            });
  }

  @Test
  void theSettingsComeFromTheStatusEndpoints() {
    enqueueData(
        "{}",
        "{'yaml': 'global: {scrape_interval: 15s, evaluation_interval: 0s, external_labels: {site: a}}'}",
        "{'version': '2.53.0', 'goVersion': 'go1.22'}",
        "{'query.lookback-delta': '1m'}");

    assertThat(ServerSettings.read(client))
        .isEqualTo(
            new ServerSettings(
                Optional.of(Mode.V2),
                Optional.empty(),
                Optional.of(15_000L),
                Optional.of(60_000L),
                Labels.of("site", "a")));
    assertThat(client.version()).contains("2.53.0");
    assertThat(client.configuration()).isPresent();
  }

  @Test
  void theVersionOfAnotherProgramSaysNothingAboutPromql() {
    enqueueData(
        "{}", "{}", "{'version': '2.14.0', 'goVersion': 'go1.22', 'application': 'Grafana Mimir'}");

    assertThat(ServerSettings.read(client)).isEqualTo(ServerSettings.UNKNOWN);
    assertThat(client.version()).isEmpty();
  }

  @Test
  void samplesAreSummedAndCutToAClosedRange() {
    String matrix =
        "{'resultType': 'matrix', 'result': [{'metric': {'a': 'b'}, 'values': [[1.999, '1'], [2, '2'], [3, '+Inf'], [4, '4']]}]}";
    enqueueData(matrix, matrix.replace("'values'", "'histograms': [], 'values'"));

    ApiResponse response = client.samples("up", RANGE);
    response.add(client.range("up", RANGE, 500));
    Samples part =
        Objects.requireNonNull(
            ApiResponse.of(response.series()).within(RANGE).get(Labels.of("a", "b")));

    assertThat(IntStream.range(0, part.size()).mapToObj(part::valueAt))
        .containsExactly(4.0, Double.POSITIVE_INFINITY);
    assertThat(response.within(new ClosedRange(0, 1_000))).isEmpty();
    assertThat(response.sampleCount()).isEqualTo(4);
    assertThat(response.hasHistograms()).isTrue();
    assertThat(queries())
        .containsExactly("query=up[2s]&time=3.000", "query=up&start=2.000&end=3.000&step=500ms");
  }

  @Test
  void aRefusedListIsRequestedAgainWithoutItsSelector() {
    server.enqueue(reply(422, "too many series"));
    enqueueData("['job']", "['web']", "['up']", "{'up': [{'type': 'gauge'}]}");

    assertThat(client.labelNames("up", RANGE)).containsExactly("job");
    assertThat(client.labelValues("job", "up", RANGE)).containsExactly("web");
    assertThat(client.metricNames(RANGE).values()).containsExactly("up");
    assertThat(queries()).startsWith("start=2.000&end=3.000&match[]=up", "start=2.000&end=3.000");
    assertThat(client.metadata().orElseThrow().types()).isEqualTo(Map.of("up", "gauge"));
  }

  @Test
  void aPartialResponseIsRequestedOnceMoreAndIsNoState() {
    String partial = "{}, 'isPartial': true";
    enqueueData(partial, "{}", partial, "{}");

    assertThat(client.instant("up", 0, Duration.ofSeconds(1)).warnings()).isEmpty();
    assertThat(client.state("rules")).isEmpty();
    assertThat(client.state("rules")).isPresent();
  }

  @Test
  void aTemporaryFailureIsRetriedAfterGrowingWaits() {
    server.enqueue(reply(429, "", "Retry-After", "300"), reply(500, "busy"), reply(504, "<html>"));

    assertThatThrownBy(client::checkAccess).hasMessageContaining("HTTP 504 (3 attempts)");
    assertThat(waits).containsExactly("300000 HTTP 429", "1000 HTTP 500: busy");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          413 | ''                                        | SIZE
          500 | too many samples                          | SIZE
          422 | series limit                              | SERIES
          503 | {"error": "slow", "errorType": "timeout"} | TIME
          """)
  void aQueryOverALimitIsNotRetried(int status, String body, QueryLimitException.Limit limit) {
    server.enqueue(reply(status, body));

    assertThatThrownBy(() -> client.samples("up", RANGE))
        .isInstanceOfSatisfying(
            QueryLimitException.class, each -> assertThat(each.limit()).isEqualTo(limit));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          401 | ''     | supply --user        | USER:PASSWORD
          404 | ''     | path prefix          | HTTP 404 for /api/v2/silences
          200 | <html> | login page           | not JSON
          200 | {}     | invalid or truncated | not a list
          """)
  void aPermanentFailureSaysWhatToCheck(
      int status, String body, String ofPrometheus, String ofAlertmanager) {
    server.enqueue(reply(status, body), reply(status, body));

    assertThatThrownBy(client::checkAccess).hasMessageContaining(ofPrometheus);
    assertThatThrownBy(new AlertmanagerApi(transport)::silences)
        .hasMessageContaining(ofAlertmanager);
  }

  @Test
  void alertmanagerReportsItsConfigurationAndItsSilences() {
    server.enqueue(reply(200, "{\"config\": {\"original\": \"route: {}\"}}"), reply(200, "[{}]"));

    assertThat(new AlertmanagerApi(transport).configuration()).isEqualTo("route: {}");
    assertThat(new AlertmanagerApi(transport).silences()).hasSize(1);
  }

  @Test
  void aLongQueryIsPostedWithItsHeadersAlsoAfterARedirect() {
    client.endpoint().bearerToken("a");
    server.enqueue(reply(307, "", "Location", "/moved"), reply(200, ScriptedServer.EMPTY));

    client.samples("x".repeat(5_000), RANGE);

    assertThat(server.requests())
        .map(
            each ->
                each.getRequestMethod()
                    + " "
                    + each.getRequestURI()
                    + " "
                    + each.getRequestHeaders().getFirst("Authorization"))
        .containsExactly("POST /api/v1/query Bearer a", "POST /moved Bearer a");
  }

  @Test
  void aCompressedPageIsUnpacked() {
    server.enqueue(
        exchange -> {
          exchange.getResponseHeaders().add("Content-Encoding", "gzip");
          exchange.sendResponseHeaders(200, 0);
          try (OutputStream out = new GZIPOutputStream(exchange.getResponseBody())) {
            out.write("up 1".getBytes(StandardCharsets.UTF_8));
          }
        });

    assertThat(client.page()).map(HttpTransport.Reply::text).contains("up 1");
  }
}
