package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.alerts.reproduce.Archives;
import dev.skew.monitoring.api.ScriptedServer;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.Contract;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each operation of alert validation gives the same JSON on the command line and over HTTP. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AlertsParityIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String RULES =
      """
      groups:
      - name: site
        interval: 15s
        rules:
        - {alert: Late, expr: abs(node_ntp_offset_seconds) > 0.2, labels: {severity: page}}
        - {alert: BillingDown, expr: 'up{job="billing"} == 0', labels: {severity: page}}
        - {alert: Busy, expr: 'rate(node_cpu_seconds_total[1m]) > 0.9999'}
      """;
  private static final String ROUTING =
      "{route: {receiver: team}, receivers: [{name: team, pagerduty_configs: [{routing_key: made-up}]}]}";
  private static final String SYSTEM =
      """
      name: site
      duration: 3m
      topology: { nodes: [{ role: service, service: web }] }
      services: { graph: [{ name: web }] }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      """;
  private static final String CLOCK =
      SYSTEM + "timeline: [{ at: 30s, for: 1m, fault: chaos time jump --by +2s --nodes web-0 }]\n";

  /** Two hours, in which the clock is off from 00:30 to 00:40 and from 01:30 to 01:40. */
  private static final String DUMP =
      IntStream.rangeClosed(0, 120)
          .mapToObj(
              minute ->
                  "node_ntp_offset_seconds %s %d\n"
                      .formatted(minute % 60 / 10 == 3 ? "0.5" : "0", 60 * minute))
          .collect(Collectors.joining("", "", "# EOF\n"));

  private static final String INCIDENT = "1970-01-01T00:30..1970-01-01T00:40";

  private Path directory;
  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path temporary) {
    directory = temporary;
    server = new RunningServer(directory.resolve("data"), "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void tuneOnScenariosWithHistory() throws IOException {
    String other = CLOCK.replace("name: site", "name: other").replace("+2s", "-1s");
    String old = RULES.replace("0.2", "5");
    ObjectNode body =
        withHistory(rules())
            .put("perEntry", true)
            .put("lastSeed", 2)
            .put("firstQuietSeed", 3)
            .put("lastQuietSeed", 3)
            .put("baseline", "off")
            .put("routing", ROUTING)
            .put("against", old)
            .put("require", "recall>=1")
            .put("pageBudget", "1/day")
            .put("holdout", "50%");
    body.putArray("scenario").add(CLOCK).add(other);

    JsonNode local =
        command(
            "tune",
            file("rules.yml", RULES),
            "--scenario=" + file("clock.yaml", CLOCK),
            "--scenario=" + file("other.yaml", other),
            "--per-entry",
            "--seeds=1..2",
            "--quiet-seeds=3..3",
            "--page-budget=1/day",
            "--holdout=50%",
            "--routine=off",
            "--routing=" + file("routing.yml", ROUTING),
            "--against=" + file("old.yml", old),
            "--require=recall>=1",
            "--openmetrics=" + file("dump.om", DUMP),
            "--exclude=" + INCIDENT);
    JsonNode simulated = job("/api/tunings", body);
    JsonNode cached = job("/api/tunings", body.put("jobs", 1).put("format", "junit"));

    assertThat(local.at("/rules/0/score/noise").findValuesAsText("event")).contains("history");
    assertThat(simulated.get("result")).isEqualTo(local).isEqualTo(cached.get("result"));
    assertThat(directory.resolve("data/run-cache")).isNotEmptyDirectory();
    assertThat(cached.get("formatted").asText()).contains("<testsuite");
    assertThat(Contract.errors("Tuning", cached)).isEmpty();
  }

  @Test
  void tuneWithTheMonitoringOfAProject(@TempDir Path project) throws IOException {
    String rules =
        "groups: [{ name: a, rules: [{ alert: Down, expr: up == 0, labels: { severity: page } }] }]";
    String prometheus =
        "rule_files: [rules.yml]\nscrape_configs: [{ job_name: web, bearer_token: hunter2, static_configs: [{ targets: ['web:80'] }] }]";
    Files.writeString(project.resolve("scenario.yaml"), SYSTEM);
    Files.writeString(project.resolve("rules.yml"), rules);
    Files.writeString(project.resolve("prometheus.yml"), prometheus);
    Files.writeString(project.resolve("skew-project.yaml"), "monitoring: [.]");
    ObjectNode body =
        JSON.createObjectNode().put("system", SYSTEM).put("rules", rules).put("baseline", "off");
    body.putArray("faults").add("app-backends-down-web");
    body.putPOJO(
        "monitoring",
        List.of(new SourceText("rules.yml", rules), new SourceText("prometheus.yml", prometheus)));

    String printed =
        Terminal.real()
            .in(project)
            .type("tune", "--routine=off", "--faults=app-backends-down-web", "--format=json")
            .out();
    JsonNode local = JSON.readTree(printed.replace(project + "/", ""));
    JsonNode status = job("/api/tunings", body);

    assertThat(status.at("/result/audit")).isEqualTo(local.get("audit"));
    assertThat(status.at("/result/summary")).isEqualTo(local.get("summary"));
    assertThat(status.at("/result/map/faults/0/outcome").asText()).isEqualTo("gap");
    assertThat(status.toString()).doesNotContain("hunter2");
  }

  @Test
  void tuneOnASystemAgainstAnEarlierOneWithTheBuiltInRules() throws IOException {
    String earlier = SYSTEM.replace("service: web }", "service: web, count: 2 }");
    ObjectNode body =
        JSON.createObjectNode()
            .put("system", SYSTEM)
            .put("againstSystem", earlier)
            .put("baseline", "off")
            .put("require", "new-gaps<=0");
    body.putArray("faults").add("app-outage-web");

    JsonNode local =
        command(
            "tune",
            "--system=" + file("system.yaml", SYSTEM),
            "--against=" + file("earlier.yaml", earlier),
            "--routine=off",
            "--require=new-gaps<=0",
            "--faults=app-outage-web");
    JsonNode status = job("/api/tunings", body);

    // These commands name local files.
    local
        .at("/map/failures")
        .forEach(each -> ((ObjectNode) each).putNull("watch").putNull("drill"));
    assertThat(status.get("result")).isEqualTo(local);
    assertThat(status.get("runsDone").asInt())
        .isEqualTo(status.get("runs").asInt())
        .isGreaterThan(local.get("runs").asInt());
  }

  @Test
  void export(@TempDir Path local, @TempDir Path unpacked) throws IOException {
    String rules = RULES.replace("0.2", "5") + "  - {alert: Always, expr: up == 1}\n";
    ObjectNode body =
        JSON.createObjectNode()
            .put("rules", rules)
            .put("scenario", CLOCK)
            .put("lastSeed", 2)
            .put("baseline", "off")
            .put("export", true);

    command(
        "tune",
        Files.writeString(local.resolve("rules.yml"), rules).toString(),
        "--scenario=" + file("clock.yaml", CLOCK),
        "--seeds=1..2",
        "--routine=off",
        "--export=" + local);
    JsonNode status = job("/api/tunings", body);

    Map<String, String> served = Archives.unzip(status.get("export").binaryValue());
    assertThat(served).containsOnlyKeys(local.toFile().list());
    for (Map.Entry<String, String> each : served.entrySet()) {
      Path file = Files.writeString(unpacked.resolve(each.getKey()), each.getValue());
      if (!file.endsWith("rules.yml")) { // a server formats the rules anew
        assertThat(file).hasSameBinaryContentAs(local.resolve(each.getKey()));
      }
    }
    Path test = unpacked.resolve("site-1-clock-skew.tests.yml");
    assertThat(Terminal.real().type("test-rules", test.toString()).exitCode()).isZero();
    assertThat(Contract.errors("Tuning", status)).isEmpty();
  }

  @Test
  void exportOfHistory(@TempDir Path local) throws IOException {
    String rules =
        "groups: [{name: site, rules: [{alert: Late, expr: node_ntp_offset_seconds > 0.2}]}]";
    ObjectNode body =
        withHistory(JSON.createObjectNode())
            .put("rules", rules)
            .put("scenario", CLOCK)
            .put("lastSeed", 2)
            .put("baseline", "off")
            .put("export", true);

    command(
        "tune",
        Files.writeString(local.resolve("rules.yml"), rules).toString(),
        "--scenario=" + file("clock.yaml", CLOCK),
        "--seeds=1..2",
        "--routine=off",
        "--openmetrics=" + file("dump.om", DUMP),
        "--exclude=" + INCIDENT,
        "--export=" + local);
    JsonNode status = job("/api/tunings", body);

    assertThat(Archives.unzip(status.get("export").binaryValue()))
        .containsKey("rules.yml")
        .containsEntry(
            "Late.history.tests.yml", Files.readString(local.resolve("Late.history.tests.yml")));
  }

  @Test
  void dryRunOfAnAutomaticPlan() throws IOException {
    String local =
        Terminal.real().type("tune", file("rules.yml", RULES), "--dry-run", "--no-adopt").out();

    JsonNode plan = server.post("/api/tuning-plans", rules().put("adopt", false).toString());

    assertThat(plan.get("formatted").asText()).contains("clock").isEqualTo(local);
  }

  @Test
  void backtest() throws IOException {
    JsonNode local =
        command(
            "backtest",
            file("rules.yml", RULES),
            "--openmetrics=" + file("dump.om", DUMP),
            "--exclude=" + INCIDENT,
            "--routing=" + file("routing.yml", ROUTING));

    JsonNode status = job("/api/backtests", withHistory(rules()).put("routing", ROUTING));

    assertThat(local.at("/rules/0/firings").findValuesAsText("excluded"))
        .containsExactly("true", "false");
    assertThat(status.get("result")).isEqualTo(local);
    assertThat(status.get("order").toString()).doesNotContain("made-up", "# EOF");
    assertThat(Contract.errors("Backtest", status)).isEmpty();
  }

  @Test
  void check() throws IOException {
    JsonNode local =
        command(
            "check",
            file("rules.yml", RULES),
            "--system=" + file("system.yaml", SYSTEM),
            "--scrape=2m",
            "--no-adopt");

    JsonNode served =
        server.post(
            "/api/rules/check?adopt=false",
            rules().put("system", SYSTEM).put("scrape", "2m").toString());

    assertThat(local.get("findings")).isNotEmpty();
    assertThat(served).isEqualTo(local);
  }

  @Test
  void search() throws IOException {
    JsonNode local =
        command(
            "search",
            file("system.yaml", SYSTEM),
            "--rules=" + file("rules.yml", RULES),
            "--grace=30s",
            "--runs=3",
            "--seed=6");

    JsonNode status =
        job(
            "/api/searches",
            rules().put("scenario", SYSTEM).put("grace", "30s").put("runs", 3).put("seed", 6));

    assertThat(local.get("findings")).isNotEmpty();
    assertThat(status.get("result")).isEqualTo(local);
  }

  @Test
  void debt() throws IOException {
    String decision =
        Files.readString(Checkout.path("scenarios/debt/trust-database-timestamp.yml"));
    JsonNode local = command("debt", file("decision.yml", decision), "--seeds=1..2");

    JsonNode status =
        job("/api/debts", JSON.createObjectNode().put("decision", decision).put("lastSeed", 2));

    assertThat(status.get("done").asInt()).isEqualTo(4);
    assertThat(status.get("ledger")).isEqualTo(local);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/api/tunings", "/api/backtests"})
  void onlyTheCommandLineReadsAUrlOrAPath(String route) throws IOException {
    try (ScriptedServer source =
        new ScriptedServer(ScriptedServer.reply(200, ScriptedServer.EMPTY))) {
      String url = "http://ann:s3cret@" + source.address();
      String path = file("dump.om", DUMP);
      for (Object history :
          List.of(
              url,
              path,
              Map.of("source", url),
              Map.of("prometheus", url),
              Map.of("openmetrics", path),
              Map.of("upload", path))) {
        JsonNode problem =
            server.post(route, rules().set("history", JSON.valueToTree(history)).toString());

        assertThat(problem.get("status").asInt()).isEqualTo(400);
        assertThat(problem.toString())
            .contains("a server reads no", "upload")
            .doesNotContain("s3cret");
      }
      assertThat(source.requests()).isEmpty();
    }
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  /** Uploads have the names of the local files, because reports contain them. */
  private ObjectNode rules() throws IOException {
    ObjectNode body = JSON.createObjectNode();
    body.putArray("rules").addObject().put("name", file("rules.yml", RULES)).put("text", RULES);
    return body;
  }

  private ObjectNode withHistory(ObjectNode body) throws IOException {
    ObjectNode history = body.putObject("history");
    history.putObject("upload").put("name", file("dump.om", DUMP)).put("text", DUMP);
    history.putArray("exclude").add(INCIDENT);
    return body;
  }

  private static JsonNode command(String... arguments) {
    Terminal.Answer answer =
        Terminal.real()
            .type(
                Stream.concat(Stream.of(arguments), Stream.of("--format=json"))
                    .toArray(String[]::new));
    assertThat(answer.out()).as(answer.err()).startsWith("{");
    return RunningServer.json(answer.out());
  }

  private JsonNode job(String collection, JsonNode body) {
    JsonNode started = server.post(collection, body.toString());
    assertThat(started.has("id")).as("%s", started).isTrue();
    JsonNode status = server.awaitJob(collection + "/" + started.get("id").asText());
    assertThat(status.path("problem").textValue()).isNull();
    return status;
  }
}
