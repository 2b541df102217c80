package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.monitoring.api.ScriptedServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitMetricsIT {

  private static final String PAGE =
      """
      # HELP shop_requests_total Requests.
      # TYPE shop_requests_total counter
      shop_requests_total{code="200",method="get",route="/items",tenant="hunter2",} 3920
      shop_requests_total{code="500",method="get",route="/items",tenant="hunter2",} 80
      shop_requests_total{code="200",method="post",route="/items/{id}"} 900
      shop_requests_total{code="200",method="get",route="/reset/hunter2"} 100
      shop_requests_total{code="200",method="get",route="/healthz"} 50000
      # TYPE shop_request_duration_ms histogram
      shop_request_duration_ms_bucket{le="20"} 0
      shop_request_duration_ms_bucket{le="60"} 4950
      shop_request_duration_ms_bucket{le="+Inf"} 5000
      shop_request_duration_ms_sum 200000
      shop_request_duration_ms_count 5000
      # TYPE mail_requests_total gauge
      mail_requests_total 4
      # TYPE fraud_score gauge
      fraud_score NaN
      process_uptime_seconds 1000
      """;

  private static final String RULES =
      """
      groups:
        - name: shop
          rules:
            - alert: Errors
              expr: sum(rate(shop_requests_total{job="shop", code=~"5.."}[2m])) > 1
            - alert: Backlog
              expr: shop_queue_depth{job="shop"} > 100
      """;

  private final InitProject project;

  InitMetricsIT(@TempDir Path directory) {
    this.project = new InitProject(directory);
  }

  @Test
  void aPageGivesNamesLabelsBucketsRatesAndLatencies() throws IOException {
    String out = project.init(project.write("shop.prom", PAGE));

    assertThat(project.scenario())
        .contains("rate: 5/s", "errors: 1.6%", "p50: 40.2ms, p99: 60ms", "'POST /items/{id}'");
    assertThat(project.profile())
        .contains("unit: milliseconds", "buckets: [20, 60]", "code: '${status}'")
        .containsOnlyOnce("assumed: true");
    assertThat(out)
        .contains("remove assumed: shop_request_duration_ms\n", "no signal has: tenant")
        .contains("contradicts their name: mail_requests_total", "fraud_*");
    assertThat(out + project.scenario() + project.profile()).doesNotContain("hunter2");
    assertThat(project.query("sum(rate(shop_requests_total{job='shop', method=~'get|post'}[45s]))"))
        .isCloseTo(5, within(1.5));
    project.assertPasses();
  }

  @Test
  void theMachinesHaveTheCpusForTheMeasuredWork() throws IOException {
    String busy = PAGE.replace("process_uptime_seconds 1000", "process_uptime_seconds 20");

    project.init(project.write("shop.prom", busy));

    assertThat(project.scenario()).contains("rate: 250/s", "p50: 40.2ms", "cores: 128");
    project.assertPasses();
  }

  @Test
  void aDumpGivesTheRatesOfEachJobAcrossRestarts() throws IOException {
    String series =
        "http_server_requests_seconds_%s{job=\"%s\",instance=\"%s\",method=\"GET\",uri=\"/\",status=\"200\"} %d %d\n";
    StringBuilder dump = new StringBuilder();
    for (String part : List.of("count", "sum")) {
      int scale = part.equals("count") ? 100 : 1;
      for (int i = 0; i <= 4; i++) {
        dump.append(series.formatted(part, "prod/web", "a", scale * 1000 * i, 100 * i));
        dump.append(series.formatted(part, "api", "b", scale * 100 * (i < 3 ? i : i - 2), 100 * i));
      }
    }
    String compose = "services: { web: { build: ., depends_on: [api] }, api: { build: . } }";

    project.init(project.write("dump.om", dump + "# EOF\n"), project.write("compose.yml", compose));

    assertThat(project.scenario())
        .contains("rate: 1000/s, sample: 30/s", "{ from: web, to: api, share: 10% }", "work: 9ms");
    assertThat(project.profile())
        .contains(
            "{ preset: micrometer, services: [api, web] }",
            "web: { job_name: prod/web, source: measured }");
  }

  @Test
  void aHistogramOfSeveralServicesHasTheBucketsOfAll() throws IOException {
    project.init(
        project.write("a.prom", PAGE), project.write("b.prom", PAGE.replace("\"60", "\"90")));

    assertThat(project.profile()).contains("buckets: [20, 60, 90]", "services: [a, b]");
  }

  @Test
  void realMetricsConfirmWhatRulesOnlySuggest() throws IOException {
    String out =
        project.init(
            project.write("rules.yml", RULES), project.write("metrics", PAGE.replace('\n', '\r')));

    assertThat(project.profile())
        .containsOnlyOnce("shop_requests_total")
        .contains("web: { job_name: shop }")
        .containsPattern("shop_queue_depth.*assumed: true");
    assertThat(out).doesNotContainPattern("assumed:.*shop_requests_total");
  }

  @Test
  void rulesAloneGiveTheTopologyOfTheirPlan() throws IOException {
    String out = project.init(project.write("rules.yml", RULES));

    assertThat(out).contains("automatic plan application", "shop_requests_total (requests");
    assertThat(project.query("count(sum by (job) (shop_requests_total{job='shop'}))")).isOne();
    project.assertPasses();
  }

  @Test
  void theQueriesOfADashboardNameTheNamespaceAndPresets() throws IOException {
    String dashboard =
        """
        {"templating": {"list": [{"name": "namespace", "current": {"value": "shop"}},
                                 {"name": "pod", "current": {"value": ["$__all"]}}]},
         "panels": [{"panels": [{"targets": [
           {"expr": "rate(grpc_server_handled_total{namespace=\\"$namespace\\", pod=~\\"${pod:regex}\\"}[$__rate_interval])"},
           {"expr": "rate(shop_requests_total{namespace=\\"[[namespace]]\\"}[$__range] offset $shift)"},
           {"expr": "{app=\\"web\\"} |= \\"error\\""}]}]}]}
        """;
    String compose = project.write("compose.yml", "services: { api: { build: . } }");

    assertThat(project.init(project.write("board.json", dashboard), compose))
        .contains("Queries that are not PromQL", "without a single value selects: pod");
    assertThat(project.profile()).contains("grpc", "shop_requests_total", "namespace: shop");
  }

  @Test
  void anInvalidSampleIsReportedWithoutItsText() throws IOException {
    String refusal = project.refusal(project.write("page", PAGE + "a{b=\"c\"} hunter2\n"));

    assertThat(refusal).contains("page:19:10: invalid sample").doesNotContain("hunter2");
  }

  @Test
  void aServerThatRefusesTheCredentialsDoesNotRevealThem() throws IOException {
    try (ScriptedServer server = new ScriptedServer(ScriptedServer.reply(401, "not hunter2"))) {
      String refusal = project.refusal("http://ann:hunter2@" + server.address());

      assertThat(refusal).contains("check the credentials").doesNotContain("hunter2");
    }
  }

  @Test
  void aBucketThatWasScrapedTooEarlyDoesNotShiftTheQuantiles() throws IOException {
    String dip = "{le=\"20\"} 2000\nshop_request_duration_ms_bucket{le=\"30\"} 1000";

    project.init(project.write("shop.prom", PAGE.replace("{le=\"20\"} 0", dip)));

    assertThat(project.scenario()).contains("p50: 35.1ms");
  }

  @Test
  void aSurveyOfAServerEndsAfterItsLastQuery() throws IOException {
    String names =
        IntStream.range(0, 400)
            .mapToObj("\"m%d_requests_total\""::formatted)
            .collect(Collectors.joining(",", "{\"status\":\"success\",\"data\":[", "]}"));
    String series =
        ScriptedServer.EMPTY.replace(
            "[]", "[{\"metric\":{\"job\":\"web\"},\"values\":[[1,\"1\"]]}]");
    try (ScriptedServer server =
        new ScriptedServer(
            call ->
                ScriptedServer.reply(
                        200, call.getRequestURI().getPath().endsWith("/values") ? names : series)
                    .handle(call))) {
      assertThat(project.init("http://" + server.address()))
          .contains("beyond the limit of 300 queries");
      assertThat(server.requests())
          .filteredOn(each -> each.getRequestURI().getPath().contains("/query"))
          .hasSize(301); // the first checks the access
      assertThat(server.requests())
          .filteredOn(each -> each.getRequestURI().getPath().endsWith("/config"))
          .hasSize(1);
    }
  }

  @Test
  void aServerThatRefusesSamplesIsAskedForRates() throws IOException {
    String names = "{\"status\":\"success\",\"data\":[\"shop_requests_total\"]}";
    String rate =
        ScriptedServer.EMPTY.replace(
            "[]", "[{\"metric\":{\"job\":\"web\"},\"values\":[[1,\"7\"]]}]");
    AtomicInteger queries = new AtomicInteger();
    try (ScriptedServer server =
        new ScriptedServer(
            call -> {
              String path = call.getRequestURI().getPath();
              boolean isRefused = path.endsWith("/query") && queries.incrementAndGet() > 1;
              ScriptedServer.reply(isRefused ? 413 : 200, path.endsWith("/values") ? names : rate)
                  .handle(call);
            })) {
      project.init("http://" + server.address());
    }

    assertThat(project.scenario()).contains("rate: 7/s", "Too many samples to check for gaps");
  }

  @Test
  void aDumpOfMoreThanAGibibyteIsRefusedUnread() throws IOException {
    String file = project.write("dump.om", PAGE.repeat(100));
    try (RandomAccessFile sparse = new RandomAccessFile(file, "rw")) {
      sparse.setLength((1L << 30) + 1);
    }

    assertThat(project.refusal(file)).contains("dump.om: larger than 1 GiB");
  }

  @Test
  @Tag("soak")
  void aCompressedDumpEndsAtTheSameSize() throws IOException {
    Path file = project.directory().resolve("dump.om.gz");
    byte[] comment = ("# " + "x".repeat(1 << 12) + "\n").getBytes(StandardCharsets.UTF_8);
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(PAGE.getBytes(StandardCharsets.UTF_8));
      for (int i = 0; i < 1 << 18; i++) {
        out.write(comment);
      }
    }

    assertThat(project.refusal(file.toString())).contains("dump.om.gz: larger than 1 GiB");
  }
}
