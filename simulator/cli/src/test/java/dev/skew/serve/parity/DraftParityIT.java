package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import dev.skew.kernel.text.JsonText;
import dev.skew.monitoring.api.ScriptedServer;
import dev.skew.monitoring.files.FileTree;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import dev.skew.setup.InitProject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code skew init --from} and {@code POST /api/drafts} give the same draft. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DraftParityIT {

  private static final String COMPOSE =
      """
      services:
        web: { build: ., ports: ["80:80"], environment: { STOCK_URL: "http://stock" } }
        stock: { build: . }
      """;

  private static final String PAGE =
      """
      http_requests_total{code="200",cluster="a"} 700
      http_requests_total{code="200",cluster="b"} 5000
      process_uptime_seconds 100
      """;
  private static final String SERIES =
      """
      {"resultType":"matrix","result":[
        {"metric":{"job":"web","instance":"a","code":"200"},"values":[[0,"0"],[60,"300"]]}]}
      """;

  private ScriptedServer prometheus;
  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    prometheus = new ScriptedServer(DraftParityIT::answerAsPrometheus);
    server = new RunningServer(directory, "history-sources.main.url = \"%s\"".formatted(url()));
  }

  @AfterAll
  void stop() {
    server.close();
    prometheus.close();
  }

  @Test
  void filesGiveTheSameDraft(@TempDir Path directory) throws IOException {
    List<SourceText> files =
        List.of(
            new SourceText("shop/staging/compose.yaml", COMPOSE),
            new SourceText("shop/web.prom", PAGE),
            new SourceText(
                "shop/rules.yml", "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]"),
            new SourceText(
                "shop/routes.yml",
                "route: {receiver: a}\nreceivers: [{name: a, pagerduty_configs: [{routing_key: hunter2}]}]"));
    for (SourceText file : files) {
      new InitProject(directory).write(file.name(), file.text());
    }

    JsonNode printed =
        init(
            directory,
            "--from=" + directory.resolve("shop"),
            "--env=staging",
            "--match=cluster=a",
            "--set=web:stock=20%");
    JsonNode served =
        post(
            Map.of(
                "files",
                files,
                "environment",
                "staging",
                "match",
                List.of("cluster=a"),
                "corrections",
                List.of("web:stock=20%")));

    assertThat(served).isEqualTo(printed);
    assertThat(served.toString())
        .contains("(staging)", "rate: 7/s", "share: 20%", "alert: Down", "pagerduty_configs")
        .doesNotContain("hunter2");
  }

  @Test
  void aConfiguredSourceGivesTheSameDraftAsItsUrl(@TempDir Path directory) {
    JsonNode served = post(Map.of("sources", List.of("main")));

    assertThat(served).isEqualTo(init(directory, "--from", url()));
    assertThat(served.get("scenario").asText()).contains("1 Prometheus server", "rate: 5/s");
  }

  @Test
  void theServerNeitherContactsAUrlNorRenders() {
    int requests = prometheus.requests().size();
    List<SourceText> chart = List.of(new SourceText("Chart.yaml", "name: shop"));

    assertThat(post(Map.of("sources", List.of(url()))).toString()).contains("reads no URL or path");
    assertThat(post(Map.of("files", chart, "render", true)).get("status").asInt()).isEqualTo(400);
    assertThat(prometheus.requests()).hasSize(requests);
  }

  @Test
  void aDraftedDrillIsTheOneThatTrainSaves(@TempDir Path directory) throws IOException {
    String system =
        """
        name: shop
        duration: 10m
        topology: { nodes: [{ role: service, service: web }] }
        services: { graph: [{ name: web, endpoints: [{ name: POST /orders }] }] }
        workloads: [{ name: users, target: services, open: { rate: 2/s } }]
        """;
    String file = new InitProject(directory).write("scenario.yaml", system);

    Terminal.Answer answer =
        Terminal.real().type("train", file, "--save", "--seed=3", "--fault=app-outage-web");
    JsonNode served =
        server.post(
            "/api/drafts/drill",
            JsonText.of(Map.of("scenario", system, "seed", 3, "fault", "app-outage-web")));

    assertThat(answer.exitCode()).as(answer.err()).isZero();
    assertThat(FileTree.files(directory.resolve("drills"), FileTree.YAML_OR_JSON).get(0))
        .hasContent(served.path("scenario").asText());
    assertThat(served.get("seed").asLong()).isEqualTo(3);
  }

  private static void answerAsPrometheus(HttpExchange exchange) throws IOException {
    boolean asksForNames = exchange.getRequestURI().getPath().endsWith("/values");
    String data = asksForNames ? "[\"http_requests_total\"]" : SERIES;
    ScriptedServer.reply(200, "{\"status\":\"success\",\"data\":" + data + "}").handle(exchange);
  }

  private String url() {
    return "http://" + prometheus.address();
  }

  private JsonNode post(Map<String, Object> body) {
    return server.post("/api/drafts", JsonText.of(body));
  }

  /** The output, with the names of files relative to the directory, as those of uploads are. */
  private static JsonNode init(Path directory, String... options) {
    Stream<String> command =
        Stream.of("init", directory.resolve("out").toString(), "--format=json");
    Terminal.Answer answer =
        Terminal.real().type(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return RunningServer.json(answer.out().replace(directory + "/", ""));
  }
}
