package dev.skew.serve.cli.alert;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.monitoring.api.ScriptedServer;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.oracle.RealTools;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Poll;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Compares backtests with the ALERTS series of a Prometheus that evaluates the same rules. */
class BacktestPrometheusIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern ADDRESS =
      Pattern.compile("Listening on\".* address=(127\\.0\\.0\\.1:\\d+)");
  private static final String PASSWORD_HASH =
      "$2b$04$Vk7MRMPBQfMAFR7JswReJ.Y/abR26dAh6LNfjoOjEUDvmixQZtf7O";

  /** The offsets keep the server's evaluations from racing with its scrapes on a busy machine. */
  private static final String RULES =
      """
      groups:
        - name: test
          rules:
            - {record: heartbeat, expr: vector(1)}
            - {record: 'job:depth:sum', expr: sum by (job) (depth offset 1s)}
            - {alert: Deep, expr: depth offset 1s > 5, for: 500ms}
            - {alert: Kept, expr: depth offset 1s > 5, keep_firing_for: 750ms}
            - {alert: Recorded, expr: 'job:depth:sum > 5'}
            - {alert: Rate, expr: 'rate(errors_total[1s] offset 1s) > 0'}
            - {alert: Vanishing, expr: vanishing offset 1s == 1}
            - {alert: Timestamped, expr: timestamped offset 1s == 1}
            - {alert: Meta, expr: 'count(ALERTS{alertname="Deep",alertstate="firing"})'}
      """;

  private final AtomicInteger scrapes = new AtomicInteger();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Path directory;
  private @Nullable Process prometheus;
  private String address = "";

  BacktestPrometheusIT(@TempDir Path directory) {
    this.directory = directory;
  }

  @AfterEach
  void stop() {
    if (prometheus != null) {
      prometheus.destroyForcibly().onExit().join();
    }
  }

  /** The history is imported, so the result does not depend on the machine's timing. */
  @Test
  void storedHistoryGivesExactIntervalsToTheCommandAndToAServer() throws Exception {
    RealTools.require("promtool");
    long start = Instant.parse("2024-01-01T00:00:00Z").getEpochSecond();
    StringBuilder dump = new StringBuilder();
    for (int queue = 0; queue < 3; queue++) {
      for (int second = 5; second < 1800; second += 15) {
        int depth = queue == 1 && second > 600 && second < 1200 ? 9 : 0;
        dump.append("depth{queue=\"" + queue + "\"} " + depth + " " + (start + second) + "\n");
      }
    }
    Path file = Files.writeString(directory.resolve("dump.om"), dump + "# EOF\n");
    RealTools.promtool(
        "tsdb", "create-blocks-from", "openmetrics", file, directory.resolve("data"));
    start("{}", "basic_auth_users: {ann: '" + PASSWORD_HASH + "'}");
    Files.writeString(
        directory.resolve("rules.yml"),
        "groups: [{name: g, rules: [{alert: Deep, expr: depth > 5, for: 2m}]}]");
    String to = String.valueOf(start + 1800);

    String url = "http://ann:s3cret@" + address + "/prom";
    Terminal.Answer answer = backtest(url, "--from=" + start, "--to=" + to, "--no-cache");

    assertThat(query("depth[30m]", to).path("error").asText()).contains("too many samples");
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    JsonNode firings = JSON.readTree(answer.out()).at("/rules/0/firings");
    assertThat(firings).hasSize(1);
    assertThat(firings.at("/0/labels/queue").asText()).isEqualTo("1");
    assertThat(millis(firings.at("/0/from"))).isEqualTo(1000 * (start + 13 * 60));
    assertThat(millis(firings.at("/0/to"))).isEqualTo(1000 * (start + 21 * 60));
    assertThat(directory.resolve("cache")).doesNotExist();
    for (int run = 0; run < 2; run++) {
      assertThat(backtest(url, "--from=" + start, "--to=" + to).out()).isEqualTo(answer.out());
      assertThat(directory.resolve("cache/history")).isNotEmptyDirectory();
    }
    assertAConfiguredSourceGives((ObjectNode) JSON.readTree(answer.out()));
  }

  @Test
  void aTuningDownloadsTheSuccessesThatItsRuleDoesNotSelect() throws Exception {
    RealTools.require("promtool");
    long start = Instant.parse("2024-01-01T00:00:00Z").getEpochSecond();
    StringBuilder dump = new StringBuilder();
    for (int minute = 0; minute < 120; minute++) {
      dump.append(
          "http_requests_total{job=\"web\",status=\"200\"} %s %s\n"
              .formatted(60 * minute, start + 60L * minute));
    }
    Path file = Files.writeString(directory.resolve("dump.om"), dump + "# EOF\n");
    RealTools.promtool(
        "tsdb", "create-blocks-from", "openmetrics", file, directory.resolve("data"));
    start("{}", "{}");
    String errors = "sum(rate(http_requests_total{job='web',status=~'5..'}[5m])) > 0.3";
    Path rules =
        Files.writeString(
            directory.resolve("rules.yml"),
            "groups: [{name: g, rules: [{alert: Errors, expr: \"%s\", labels: {severity: page}}]}]"
                .formatted(errors));
    Path scenario =
        Files.writeString(
            directory.resolve("small.yaml"),
            "{name: small, duration: 1m, topology: {nodes: [{role: etcd}]}, timeline: [{at: 30s, fault: chaos node crash --nodes 1}]}");

    Terminal.Answer answer =
        Terminal.real()
            .type(
                "tune",
                rules.toString(),
                "--scenario=" + scenario,
                "--seeds=1..2",
                "--routine=off",
                "--prometheus=http://" + address + "/prom",
                "--from=" + start,
                "--to=" + (start + 7140));

    assertThat(answer.out())
        .as(answer.err())
        .contains("In web, an error rate of 50% pages at every time tried.");
  }

  private void assertAConfiguredSourceGives(ObjectNode expected) throws Exception {
    String settings =
        """
        history-sources.prod { url = "http://%1$s/prom", user = ann, password = s3cret }
        history-sources.stale { url = "http://ann:wr0ng@%1$s/prom" }
        """
            .formatted(address);
    Path data = directory.resolve("skew-data");
    Path rules = directory.resolve("rules.yml");
    ObjectNode body = JSON.createObjectNode();
    body.putArray("rules")
        .addObject()
        .put("name", rules.toString())
        .put("text", Files.readString(rules));
    ObjectNode history = body.putObject("history").setAll(expected.deepCopy().retain("from", "to"));

    try (RunningServer server = new RunningServer(data, settings)) {
      history.put("source", "stale");
      JsonNode refused = job(server, "/api/backtests", body);
      history.put("source", "prod");
      JsonNode backtest = job(server, "/api/backtests", body);
      JsonNode tuning = job(server, "/api/tunings", body);

      assertThat(server.get("/api/history-sources"))
          .hasToString("{\"sources\":[\"prod\",\"stale\"]}");
      assertThat(backtest.get("result")).isEqualTo(expected.put("source", "prod"));
      assertThat(tuning.at("/result/rules/0/score/noise").findValuesAsText("event"))
          .as("%s", tuning)
          .containsExactly("history");
      assertThat(refused.get("problem").asText()).startsWith("stale: HTTP 401");
    }
    // A finished job is served from the journal, so this also covers the responses.
    StringBuilder journal = new StringBuilder();
    try (Stream<Path> files = Files.list(data)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        journal.append(new String(Files.readAllBytes(file), UTF_8));
      }
    }
    String basic =
        Base64.getEncoder().withoutPadding().encodeToString("ann:s3cret".getBytes(UTF_8));
    assertThat(journal)
        .contains("stale: HTTP 401")
        .doesNotContain("s3cret", "wr0ng", basic, address);
  }

  private static JsonNode job(RunningServer server, String collection, JsonNode body) {
    return server.awaitJob(
        collection + "/" + server.post(collection, body.toString()).get("id").asText());
  }

  @Test
  @Tag("soak")
  @ResourceLock(Resources.GLOBAL) // runs alone, because Prometheus must keep to 250 ms intervals
  void firingIntervalsEqualTheAlertsSeries() throws Exception {
    try (ScriptedServer exporter =
        new ScriptedServer(
            exchange ->
                ScriptedServer.reply(200, metrics(), "Content-Type", "text/plain; version=0.0.4")
                    .handle(exchange))) {
      start(
          """
          global: {scrape_interval: 250ms, evaluation_interval: 250ms}
          rule_files: [rules.yml]
          scrape_configs: [{job_name: fake, static_configs: [{targets: ['%s']}]}]
          """
              .formatted(exporter.address()),
          "basic_auth_users: {ann: '" + PASSWORD_HASH + "'}");
      Poll.until(() -> scrapes.get() > 26);
      String to = String.valueOf(Instant.now().getEpochSecond() - 1);
      String url = "http://ann:s3cret@" + address + "/prom";

      assertThat(query("depth[5m]", to).path("error").asText()).contains("too many samples");
      assertMatchesServer(backtest(url, "--from=5m", "--to=" + to), to);
      assertMatchesServer(backtest(url, "--from=5m", "--to=" + to, "--use-recorded"), to);
      assertThat(backtest(url.replace("s3cret", "wr0ng")).err())
          .contains("HTTP 401")
          .doesNotContain("wr0ng");
      assertThat(backtest(url.replace("/prom", "")).err()).contains("path prefix");
    }
  }

  @Test
  @Tag("soak")
  void aPrivateCertificateNeedsItsCaFile() throws Exception {
    String certificate = directory.resolve("cert.pem").toString();
    String openssl =
        "openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=test -addext subjectAltName=IP:127.0.0.1";
    assumeTrue(
        new ProcessBuilder("sh", "-c", openssl).directory(directory.toFile()).start().waitFor()
            == 0,
        "openssl is missing");
    start(
        "{}",
        "tls_server_config: {cert_file: '%s', key_file: '%s'}"
            .formatted(certificate, directory.resolve("key.pem")));
    String url = "https://" + address + "/prom";

    assertThat(backtest(url).err()).contains("not trusted", "--ca-file");
    assertThat(backtest(url, "--ca-file", certificate).out())
        .contains("not-tested")
        .doesNotContain("did-not-fire");
  }

  private String metrics() {
    int scrape = scrapes.incrementAndGet();
    StringBuilder page =
        new StringBuilder("errors_total " + Math.max(4, Math.min(scrape, 8)) + "\n");
    for (int queue = 0; queue < 30; queue++) {
      boolean isDeep = queue < 2 && scrape > 2 + queue && scrape < 11;
      page.append("depth{queue=\"" + queue + "\"} " + (isDeep ? 9 : 0) + "\n");
    }
    if (scrape < 5 || (scrape > 8 && scrape < 12)) {
      page.append("vanishing 1\ntimestamped 1 " + System.currentTimeMillis() + "\n");
    }
    return page.toString();
  }

  private void assertMatchesServer(Terminal.Answer answer, String to) throws Exception {
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    assertThat(answer.out() + answer.err()).doesNotContain("s3cret");
    List<Long> evaluations = times(query("heartbeat[2m]", to).at("/data/result/0"));
    long oneEvaluation =
        IntStream.range(1, evaluations.size())
            .mapToLong(i -> evaluations.get(i) - evaluations.get(i - 1))
            .max()
            .orElseThrow();
    evaluations.add(1000 * Long.parseLong(to));
    JsonNode rules = JSON.readTree(answer.out()).get("rules");
    assertThat(rules).hasSize(7);
    for (JsonNode rule : rules) {
      String name = rule.get("name").asText();
      Map<JsonNode, TimeRanges> actual = new HashMap<>();
      for (JsonNode firing : rule.get("firings")) {
        actual.merge(
            firing.get("labels"),
            TimeRanges.of(new TimeRange(millis(firing.get("from")), millis(firing.get("to")))),
            TimeRanges::union);
      }
      JsonNode alerts =
          query("ALERTS{alertstate='firing',alertname='" + name + "'}[2m]", to).at("/data/result");
      assertThat(alerts).as(name).isNotEmpty().hasSize(actual.size());
      for (JsonNode alert : alerts) {
        TimeRanges expected =
            new TimeRanges(
                times(alert).stream()
                    .map(at -> new TimeRange(at, evaluations.get(evaluations.indexOf(at) + 1)))
                    .toList());
        TimeRanges found =
            actual.getOrDefault(
                ((ObjectNode) alert.get("metric")).remove(List.of("__name__", "alertstate")),
                TimeRanges.NONE);
        assertThat(expected.minus(found).union(found.minus(expected)).list())
            .as("%s: server %s, backtest %s", name, expected, found)
            .allMatch(difference -> difference.millis() <= oneEvaluation);
      }
    }
  }

  private static long millis(JsonNode time) {
    return Instant.parse(time.asText()).toEpochMilli();
  }

  private static List<Long> times(JsonNode series) {
    List<Long> times = new ArrayList<>();
    series.path("values").forEach(point -> times.add(Math.round(1000 * point.get(0).asDouble())));
    return times;
  }

  private JsonNode query(String query, String time) throws Exception {
    URI uri =
        URI.create(
            "http://"
                + address
                + "/prom/api/v1/query?time="
                + time
                + "&query="
                + URLEncoder.encode(query, UTF_8));
    String credentials = Base64.getEncoder().encodeToString("ann:s3cret".getBytes(UTF_8));
    HttpRequest request =
        HttpRequest.newBuilder(uri).header("Authorization", "Basic " + credentials).build();
    return JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
  }

  private Terminal.Answer backtest(String url, String... options) {
    Stream<String> command =
        Stream.of(
            "backtest",
            directory.resolve("rules.yml").toString(),
            "--format=json",
            "--prometheus",
            url);
    return Terminal.real()
        .cachingIn(directory.resolve("cache"))
        .type(Stream.concat(command, Stream.of(options)).toArray(String[]::new))
        .unwrapped();
  }

  private void start(String config, String webConfig) throws Exception {
    RealTools.require("prometheus");
    Files.writeString(directory.resolve("rules.yml"), RULES);
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(
                "prometheus",
                "--config.file=" + Files.writeString(directory.resolve("prometheus.yml"), config),
                "--web.config.file=" + Files.writeString(directory.resolve("web.yml"), webConfig),
                "--storage.tsdb.path=" + directory.resolve("data"),
                "--storage.tsdb.retention.time=100y",
                "--web.listen-address=127.0.0.1:0",
                "--web.route-prefix=/prom",
                "--query.max-samples=250")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    prometheus = process;
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    Poll.until(
        () ->
            !process.isAlive()
                || (Files.readString(log).contains("Server is ready")
                    && ADDRESS.matcher(Files.readString(log)).find()));
    Matcher listening = ADDRESS.matcher(Files.readString(log));
    assertThat(process.isAlive() && listening.find()).as(Files.readString(log)).isTrue();
    address = listening.group(1);
  }
}
