package dev.skew.serve.parity;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.skew.incidents.source.NamedFile;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code skew import} and the incident routes give the same JSON for the same input. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IncidentParityIT {

  private static final String RECORD =
      """
      # Checkout errors, 2024-03-05

      - 14:30 UTC About 40% of checkout requests fail
      - 14:32 UTC On-call is paged
      - 14:33 UTC Rolled back, and the error rate is back to normal
      """;

  private static final String RULES =
      "groups: [{ name: a, interval: 15s, rules: [{ alert: Errors, labels: { severity: page }, expr: 'sum(rate(nginx_ingress_controller_requests{status=~\"5..\"}[1m])) > 0' }] }]";

  private static final String CRASH =
      """
      name: crash
      duration: 90s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline: [{ at: 5s, fault: chaos node crash --nodes etcd-2 }]
      """;

  private static final String DOWN_RULE =
      "groups: [{ name: a, interval: 15s, rules: [{ alert: MemberDown, labels: { severity: page }, expr: up == 0 }] }]";

  private static final String IMPORT = "import --no-project --format json ";

  /** The metrics cover three minutes from this Unix time. */
  private static final int START = 1_709_649_000;

  private final AtomicInteger queries = new AtomicInteger();
  private Path directory;
  private HttpServer prometheus;
  private RunningServer server;
  private String recording;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    directory = temporary;
    prometheus = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    prometheus.createContext("/", this::answerQuery);
    prometheus.start();
    server =
        new RunningServer(
            temporary, "limits.nodes = 20, history-sources.prod.url = \"" + prometheusUrl() + "\"");
    Files.writeString(directory.resolve("a.md"), RECORD);
    Files.writeString(directory.resolve("rules.yml"), RULES);
    Files.writeString(directory.resolve("crash.yaml"), CRASH);
    Files.writeString(directory.resolve("down.yml"), DOWN_RULE);
    Answer run = type("run @crash.yaml --seed 7 --rules @down.yml --record @run.recording");
    assertThat(run.exitCode()).as(run.err()).isZero();
    recording = Files.readString(directory.resolve("run.recording"));
  }

  @AfterAll
  void stop() {
    server.close();
    prometheus.stop(0);
  }

  @Test
  void aDraftAndItsAnalysesAreTheSame() {
    String incident = postmortem("draft");
    server.post(incident + "/decisions", "{\"decisions\": [{\"row\": 1, \"command\": \"\"}]}");

    JsonNode printed =
        skew(
            "@a.md --affected checkout --command row-2= --write @draft.yaml --report @a.html --shift 1m --check-rules --rules @rules.yml --seed 2");

    assertThat(printed)
        .isEqualTo(
            analyze(
                incident + "/import",
                Map.of(
                    "replay", true, "shift", "1m", "checkRules", true, "rules", RULES, "seed", 2)));
    assertThat(printed.at("/analyses/replay"))
        .isEqualTo(analyze(incident + "/replay", Map.of("seed", 2)));
    assertThat(printed.at("/analyses/whatIf"))
        .isEqualTo(analyze(incident + "/what-if", Map.of("sooner", "1m", "seed", 2)));
    assertThat(printed.at("/analyses/rules"))
        .isEqualTo(analyze(incident + "/rules", Map.of("rules", RULES, "firstPage", 1, "seed", 2)));
    assertThat(directory.resolve("a.html"))
        .hasContent(server.send("GET", incident + "/report", "", "").body());
  }

  @Test
  void anEditedScenarioWithAnActionItemAndItsCheckIsTheSame() throws IOException {
    String incident = postmortem("");
    String scenario =
        server.get(incident).get("scenario").asText().replace("--share 40%", "--share 90%");
    Files.writeString(directory.resolve("edited.yaml"), scenario);
    String item = "alert sum(nginx_ingress_controller_requests{status=~\"5..\"}) > 0";

    JsonNode printed =
        skew(
            "@a.md --affected checkout --scenario @edited.yaml --save-check @check.yaml --suggest-items --what-if",
            item);

    assertThat(printed)
        .isEqualTo(
            analyze(
                incident + "/import",
                Map.of(
                    "scenario",
                    scenario,
                    "saveCheck",
                    true,
                    "suggestItems",
                    true,
                    "items",
                    List.of(item))));
    assertThat(printed.at("/analyses/whatIf/check/result").asText()).isEqualTo("differs");
    assertThat(directory.resolve("check.yaml"))
        .content()
        .endsWith(printed.at("/analyses/regressionCheck").textValue());
  }

  @Test
  void aRecordingIsComparedUnderItsOwnRulesOrTheGivenOnes() throws IOException {
    String path = postmortem("") + "/import";
    String other = DOWN_RULE.replace("MemberDown", "Unreachable");
    Files.writeString(directory.resolve("other.yml"), other);
    String command = "@a.md --affected checkout --recording @run.recording --begins 5s";

    JsonNode own = skew(command);
    JsonNode given = skew(command + " --rules @other.yml");

    assertThat(own).isEqualTo(analyze(path, Map.of("recording", recording, "begins", "5s")));
    assertThat(given)
        .isEqualTo(analyze(path, Map.of("recording", recording, "begins", "5s", "rules", other)));
    assertThat(own.get("seed").asInt()).isEqualTo(7);
    assertThat(own.at("/recording/verified").asBoolean()).isTrue();
    assertThat(own.findValuesAsText("run"))
        .contains("alert MemberDown")
        .anyMatch(text -> text.startsWith("notified"));
    assertThat(given.findValuesAsText("run"))
        .contains("alert Unreachable")
        .doesNotContain("alert MemberDown");
  }

  @Test
  void anAlteredAndTruncatedRecordingIsReportedAlike() throws IOException {
    String altered =
        recording.replace("\"seed\":7", "\"seed\":8").lines().limit(12).collect(joining("\n"));
    Files.writeString(directory.resolve("altered.recording"), altered);

    Answer answer = type(IMPORT + "@a.md --affected checkout --recording @altered.recording");
    JsonNode served = analyze(postmortem("") + "/import", Map.of("recording", altered));

    assertThat(served).isEqualTo(RunningServer.json(answer.out()));
    assertThat(served.at("/recording/verified")).hasToString("false");
    assertThat(served.at("/recording/damage").asText()).isEqualTo("truncated after line 12");
    assertThat(answer.exitCode()).isOne();
    assertThat(answer.err())
        .contains("altered.recording: " + served.at("/recording/divergence").textValue());
  }

  @Test
  void aRecordingMustFitTheRequestAndTheLimitsOfTheServer() {
    String path = postmortem("") + "/import";

    assertThat(refusal(path, Map.of("recording", recording.replace("count: 3", "count: 21"))))
        .contains("skew.limits.nodes is 20");
    assertThat(refusal(path, Map.of("recording", directory.resolve("run.recording").toString())))
        .contains("not a Skew recording");
    assertThat(refusal(path, Map.of("recording", recording, "seed", 1)))
        .contains("contains its scenario, model and seed");
    assertThat(refusal(path, Map.of("recording", recording, "replay", true)))
        .contains("can only be compared");
  }

  @Test
  void theRowsOfATimelineAreTheSame() {
    String printed = Terminal.real().type("import", "github-2018", "--format", "json").out();

    assertThat(server.get("/api/incidents/github-2018/timeline").get("rows"))
        .isNotEmpty()
        .containsExactlyElementsOf(printed.lines().map(RunningServer::json).toList());
  }

  @Test
  void aNamedSourceIsReadOnceAndGivesTheAnalysisOfItsUrl() {
    String from = String.valueOf(START);
    String to = String.valueOf(START + 180);
    JsonNode printed =
        skew(
            "--write @metrics.yaml --fit-runs 1 --from",
            from,
            "--to",
            to,
            "--prometheus",
            prometheusUrl());
    String incident =
        create(Map.of("name", "metrics", "metricsSource", "prod", "from", from, "to", to));
    int downloads = queries.get();

    JsonNode served = analyze(incident + "/import", Map.of("fitRuns", 1));

    assertThat(served)
        .isEqualTo(RunningServer.json(printed.toString().replace(prometheusUrl(), "prod")));
    assertThat(served.at("/metrics/findings/0/nodes/0").asText()).isEqualTo("etcd-2");
    assertThat(served.at("/assumptions/0").asText()).contains("a store is unreachable");
    assertThat(queries).hasValue(downloads);
  }

  @Test
  void uploadedMetricsAreSelectedAlike() throws IOException {
    String dump = response("up") + response("etcd_server_has_leader");
    Path file = Files.writeString(directory.resolve("dump.json"), dump);
    String incident =
        create(
            Map.of(
                "name",
                "part",
                "metrics",
                NamedFile.of(file.toString(), dump),
                "from",
                "now-160s",
                "match",
                List.of("instance=etcd-[01].*")));

    JsonNode printed =
        skew(
            "--metrics @dump.json --write @part.yaml --fit-runs 1 --from now-160s --match instance=etcd-[01].*");

    assertThat(printed).isEqualTo(analyze(incident + "/import", Map.of("fitRuns", 1)));
    assertThat(printed.at("/metrics/nodes")).hasSize(2);
  }

  @Test
  void aCauseWithMetricsAloneIsTheSame() throws IOException {
    StringBuilder sheet = new StringBuilder("time,checkout errors\n");
    for (int i = 0; i < 12; i++) {
      sheet.append(START + 30 * i).append(i >= 5 && i < 9 ? ",40%\n" : ",0%\n");
    }
    Path file = Files.writeString(directory.resolve("errors.csv"), sheet);
    String incident =
        create(
            Map.of(
                "name",
                "caused",
                "metrics",
                NamedFile.of(file.toString(), sheet.toString()),
                "answers",
                Map.of("cause", "app-errors")));

    JsonNode printed = skew("--metrics @errors.csv --write @caused.yaml --cause app-errors");

    assertThat(printed).isEqualTo(analyze(incident + "/import", Map.of()));
    assertThat(printed.get("impactCommand").asText()).contains("--service checkout", "40%");
  }

  @Test
  void onlyTheCommandTakesAUrl() {
    int before = queries.get();

    JsonNode problem =
        server.post("/api/incidents", JsonText.of(Map.of("metricsSource", prometheusUrl())));

    assertThat(problem.get("detail").asText()).contains("no URL", "prod");
    assertThat(queries).hasValue(before);
  }

  /** The result of an import, without the path of the written draft. */
  private JsonNode skew(String words, String... more) {
    Answer answer = type(IMPORT + words, more);
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return ((ObjectNode) RunningServer.json(answer.out())).without("file");
  }

  /** A word that starts with @ names a file. */
  private Answer type(String words, String... more) {
    List<String> arguments = new ArrayList<>();
    for (String word : words.split(" ", -1)) {
      arguments.add(word.startsWith("@") ? directory.resolve(word.substring(1)).toString() : word);
    }
    arguments.addAll(List.of(more));
    return Terminal.real().type(arguments.toArray(String[]::new));
  }

  private String refusal(String path, Map<String, ?> body) {
    HttpResponse<String> response = server.send("POST", path, JsonText.of(body), "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    return response.body();
  }

  private String postmortem(String name) {
    NamedFile file = NamedFile.of(directory.resolve("a.md").toString(), RECORD);
    return create(
        Map.of(
            "name", name, "timelines", List.of(file), "answers", Map.of("affected", "checkout")));
  }

  private String create(Map<String, ?> body) {
    HttpResponse<String> response = server.send("POST", "/api/incidents", JsonText.of(body), "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    return response.headers().firstValue("Location").orElseThrow();
  }

  private JsonNode analyze(String path, Map<String, ?> body) {
    HttpResponse<String> response = server.send("POST", path, JsonText.of(body), "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    Poll.until(() -> !server.get(path).get("state").asText().equals("running"));
    JsonNode status = server.get(path);
    assertThat(status.get("error").asText()).isEmpty();
    return status.get("result");
  }

  private String prometheusUrl() {
    return "http://127.0.0.1:" + prometheus.getAddress().getPort();
  }

  private void answerQuery(HttpExchange exchange) throws IOException {
    try (exchange) {
      queries.incrementAndGet();
      String form =
          exchange.getRequestURI().getRawQuery()
              + "&"
              + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      byte[] body =
          response(form.replaceFirst(".*query=(\\w*).*", "$1")).getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /**
   * A partial response about three etcd members, the last of which is down in the second minute.
   */
  private static String response(String metric) {
    List<Object> series = new ArrayList<>();
    int members = List.of("up", "etcd_server_has_leader").contains(metric) ? 3 : 0;
    for (int member = 0; member < members; member++) {
      List<Object> values = new ArrayList<>();
      for (int second = 5; second <= 180; second += 5) {
        boolean isUp = member < 2 || second / 60 != 1;
        if (isUp || metric.equals("up")) {
          values.add(List.of(START + second, isUp ? "1" : "0"));
        }
      }
      var labels =
          Map.of("__name__", metric, "job", "etcd", "instance", "etcd-" + member + ":2379");
      series.add(Map.of("metric", labels, "values", values));
    }
    return JsonText.object(
        json ->
            json.put("status", "success")
                .put("warnings", List.of("a store is unreachable"))
                .putObject("data")
                .put("resultType", "matrix")
                .put("result", series));
  }
}
