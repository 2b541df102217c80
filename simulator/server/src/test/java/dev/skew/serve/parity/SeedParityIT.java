package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.runs.SeedJobTest;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import java.io.IOException;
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

/** {@code skew run --seeds} and {@code POST /api/sweeps} report each seed alike. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SeedParityIT {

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

  /** Each file is given by the name of its option, which is also that of its field. */
  private void assertParity(
      Path directory, String scenario, Map<String, String> files, String verdict)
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

    Terminal.Answer printed = Terminal.real().type(command.toArray(String[]::new));
    String sweep =
        "/api/sweeps/" + server.post("/api/sweeps", JsonText.of(body)).path("id").asText();
    server.awaitJob(sweep);
    List<JsonNode> served = seeds(server.send("GET", sweep + "/runs", "", "").body());

    assertThat(served).as(printed.err()).isEqualTo(seeds(printed.out()));
    assertThat(served)
        .as(printed.out())
        .extracting(seed -> seed.get("verdict").asText())
        .containsExactly(verdict, verdict);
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
