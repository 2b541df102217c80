package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.runs.SeedJobTest;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code skew run --seeds} and {@code POST /api/sweeps} report each seed and the summary alike. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SeedParityIT {

  private static final String IDLE =
      """
      name: idle
      duration: 20s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      """;

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void withTheRulesOfATeam(@TempDir Path directory) throws IOException {
    assertParity(directory, SeedJobTest.SCENARIO, Map.of("rules", SeedJobTest.RULES), "passed");
  }

  @Test
  void withARoutingThatDeliversNothing(@TempDir Path directory) throws IOException {
    String routing = "route: { receiver: nobody }\nreceivers: [{ name: nobody }]";

    assertParity(
        directory,
        SeedJobTest.SCENARIO,
        Map.of("rules", SeedJobTest.RULES, "routing", routing),
        "failed");
  }

  @Test
  void withTheBuiltInRulesAndTheScenariosOwnProfile(@TempDir Path directory) throws IOException {
    String scenario =
        """
        name: renamed
        duration: 3m
        topology: { nodes: [{ role: etcd, count: 3 }] }
        monitoring: { jobs: { etcd: { job_name: coordination } } }
        timeline: [{ at: 5s, for: 170s, fault: chaos network partition --nodes leader }]
        expect: [{ alert: MemberWithoutLeader }]
        """;

    assertParity(directory, scenario, Map.of(), "passed");
  }

  @ParameterizedTest
  @CsvSource({"1, 2, passed", "50, 0, failed"})
  void withAnExpectationForSomeSeed(int targets, int metIn, String verdict, @TempDir Path directory)
      throws IOException {
    String expect =
        "expect: [{ metric: count(up), comparator: at-least, value: %d, in: some-seed }]";

    JsonNode status = assertParity(directory, IDLE + expect.formatted(targets), Map.of(), verdict);

    assertThat(status.get("failed").asInt()).isZero();
    assertThat(status.at("/summary/someSeed/0/metIn").asInt(-1)).isEqualTo(metIn);
  }

  @Test
  void withAFaultAndAnEarlyEnd(@TempDir Path directory) throws IOException {
    assertParity(
        directory,
        IDLE,
        Map.of(),
        "undecided",
        new Option("--fault=etcd-member-down", "fault", "etcd-member-down"),
        new Option("--until=30s", "until", "30s"));
  }

  @Test
  void withAHistory(@TempDir Path directory) throws IOException {
    String scenario =
        IDLE + "expect: [{ metric: 'count(up offset 30m)', comparator: at-least, value: 3 }]";

    assertParity(directory, scenario, Map.of(), "failed");
    assertParity(
        directory, scenario, Map.of(), "passed", new Option("--history=1h", "history", "1h"));
  }

  @Test
  void withAWarningAboutTheHistory(@TempDir Path directory) throws IOException {
    String scenario =
        """
        name: late
        duration: 40s
        topology: { nodes: [{ role: etcd }, { role: client }] }
        workloads: [{ name: config, target: consensus, open: { rate: 2/s }, mix: { write: 1 }, start: 35s }]
        """;

    JsonNode status =
        assertParity(
            directory, scenario, Map.of(), "passed", new Option("--history=1h", "history", "1h"));

    assertThat(status.at("/summary/historyWarnings"))
        .extracting(JsonNode::asText)
        .containsExactly("workload config has no history, because it starts after 30s");
  }

  @Test
  void withARuleThatNeedsAHistory(@TempDir Path directory) throws IOException {
    String scenario = IDLE + "expect: [{ alert: Flaky }]";
    Map<String, String> files =
        Map.of(
            "rules",
            "groups: [{ name: a, rules: [{ alert: Flaky, expr: 'avg_over_time(up[1h]) < 1' }] }]");

    JsonNode without = assertParity(directory, scenario, files, "failed");
    JsonNode with =
        assertParity(
            directory, scenario, files, "failed", new Option("--history=2h", "history", "2h"));

    assertThat(without.path("notes").toString()).contains("Flaky", "looks back further");
    assertThat(with.path("notes")).isEmpty();
  }

  @Test
  void withAnIgnoredAlert(@TempDir Path directory) throws IOException {
    String scenario =
        """
        name: outage
        duration: 3m
        topology: { nodes: [{ role: etcd, count: 3 }, { role: client }] }
        workloads: [{ name: config, target: consensus, open: { rate: 2/s }, mix: { write: 1 }, start: 5s }]
        timeline: [{ at: 20s, for: 2m, fault: "chaos node crash --nodes etcd-0,etcd-1" }]
        expect: [{ measure: longest-unpaged-outage, comparator: at-most, value: 90s }]
        """;
    Map<String, String> files =
        Map.of(
            "rules",
            "groups: [{ name: a, interval: 15s, rules: [{ alert: Down, expr: up == 0, labels: { severity: critical } }] }]");

    assertParity(directory, scenario, files, "passed");
    assertParity(
        directory,
        scenario,
        files,
        "failed",
        new Option("--ignore-alert=Down", "ignoreAlerts", List.of("Down")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          until        | "21s"        | until must be greater than 0s and at most 20s
          until        | "soon"       | until: must be a duration
          until        | "999999999d" | until:
          history      | "31d"        | is not a duration from 0s to 30d
          fault        | "meteor"     | fault:
          ignoreAlerts | ["Absent"]   | ignoreAlerts: unknown alert Absent
          ignoreAlerts | [null]       | ignoreAlerts
          """)
  void aBadOptionIsRefused(String field, String value, String problem) {
    String body =
        "{\"scenario\": %s, \"lastSeed\": 1, \"%s\": %s}"
            .formatted(JsonText.of(IDLE), field, value);

    HttpResponse<String> response = server.send("POST", "/api/sweeps", body, "");

    assertThat(response.body()).contains(problem);
    assertThat(response.statusCode()).isEqualTo(400);
  }

  /** An argument of the command, and the same as a field of the request. */
  private record Option(String argument, String field, Object value) {}

  /**
   * Each file is given by the name of its option, which is also that of its field.
   *
   * @return the status of the server's sweep
   */
  private JsonNode assertParity(
      Path directory, String scenario, Map<String, String> files, String verdict, Option... options)
      throws IOException {
    Path file = Files.writeString(directory.resolve("scenario.yaml"), scenario);
    List<String> command =
        new ArrayList<>(List.of("run", file.toString(), "--seeds=4..5", "--format=json"));
    for (Map.Entry<String, String> each : files.entrySet()) {
      command.add(
          "--"
              + each.getKey()
              + "="
              + Files.writeString(directory.resolve(each.getKey()), each.getValue()));
    }
    Map<String, Object> body = new TreeMap<>(files);
    body.putAll(Map.of("scenario", scenario, "firstSeed", 4, "lastSeed", 5));
    for (Option option : options) {
      command.add(option.argument);
      body.put(option.field, option.value);
    }

    Terminal.Answer printed = Terminal.real().type(command.toArray(String[]::new));
    String sweep =
        "/api/sweeps/" + server.post("/api/sweeps", JsonText.of(body)).path("id").asText();
    JsonNode status = server.awaitJob(sweep);
    List<JsonNode> served = seeds(server.send("GET", sweep + "/runs", "", "").body());

    assertThat(served).as(printed.err()).isEqualTo(seeds(printed.out()));
    List<String> lines = printed.out().lines().toList();
    ObjectNode summary =
        (ObjectNode) RunningServer.json(lines.get(lines.size() - 1)).get("summary");
    summary.remove("replay"); // names local files
    assertThat(status.get("summary")).isEqualTo(summary);
    assertThat(summary.get("verdict").asText()).as(printed.out()).isEqualTo(verdict);
    for (JsonNode warning : summary.path("historyWarnings")) {
      assertThat(printed.err()).containsOnlyOnce(warning.asText());
    }
    for (Option option : options) {
      assertThat(status.get(option.field)).hasToString(JsonText.of(option.value));
    }
    return status;
  }

  /** Without the wall time, and without the summary that ends the output of the command. */
  private static List<JsonNode> seeds(String lines) {
    return lines
        .lines()
        .map(RunningServer::json)
        .filter(line -> !line.has("summary"))
        .<JsonNode>map(line -> ((ObjectNode) line).without("wallSeconds"))
        .toList();
  }
}
