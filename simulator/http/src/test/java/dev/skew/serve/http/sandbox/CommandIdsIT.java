package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.RunningServer;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An ID means one command, and a fork checks its commands as a sandbox does. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandIdsIT {

  private static final String SYSTEM =
      """
      name: orders
      duration: 2m
      topology: { nodes: [{ role: service, service: orders, count: 2 }] }
      services: { graph: [{ name: orders }] }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      """;
  private static final String STORY =
      SYSTEM
          + """
          timeline:
            - { id: cut, at: 10s, fault: chaos node crash --nodes orders-0 }
            - { id: seen, after: cut, when: { metric: up == 0 } }
            - { id: repair, after: seen, delay: 5s, command: chaos node restart --nodes orders-0 }
          """;
  private static final String CRASH = "chaos node crash --nodes orders-0";
  private static final String PAUSE = "chaos node pause --nodes orders-1";

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "limits.sandboxes = 100");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cut", "seen", "repair", "down"})
  void anIdThatIsInUseIsAConflict(String id) {
    ControlledSandbox box = ControlledSandbox.create(server, STORY);
    box.schedule("down", "60s", CRASH);
    String command = "{'id': '%s', 'command': '%s'}".formatted(id, PAUSE);

    assertThat(box.send("POST", "/commands", command).statusCode()).isEqualTo(409);
    assertThat(box.send("POST", "/forks", "{'with': [" + command + "]}").statusCode())
        .isEqualTo(409);
    assertThat(idsOf(box)).containsExactly("down");
  }

  @Test
  void aClientMayNumberItsCommandsAsSkewDoes() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);

    box.schedule("command-1", "60s", CRASH);
    box.schedule("command-2", "70s", PAUSE);

    assertThat(idsOf(box)).containsExactly("command-1", "command-2");
  }

  @Test
  void twoCommandsOfAForkCannotShareAnId() {
    String command = "{'id': 'a', 'command': '%s'}".formatted(PAUSE);

    HttpResponse<String> response =
        ControlledSandbox.create(server, SYSTEM)
            .send("POST", "/forks", "{'with': [%s, %s]}".formatted(command, command));

    assertThat(response.statusCode()).isEqualTo(409);
  }

  @Test
  void onlyAFrozenModelAcceptsAGeneratedIdInItsTimeline() {
    String scenario = SYSTEM + "timeline: [{ id: command-0, at: 1s, fault: " + CRASH + " }]\n";

    HttpResponse<String> response =
        server.send(
            "POST", "/api/sandboxes", JsonText.object(json -> json.put("scenario", scenario)), "");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("command-0 is reserved");
    assertThat(idsOf(ControlledSandbox.create(server, scenario + "model: 6"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"down", "past-0", "command-0"})
  void aBranchListsTheGivenIdsAndOmitsACommandByAnyOfItsNames(String name) {
    ControlledSandbox branch = branchThatEndsACrash();

    assertThat(idsOf(branch)).containsExactly("down", "past-1");
    assertThat(idsOf(fork(branch, "'without': ['%s']".formatted(name)))).isEmpty();
  }

  @Test
  void aBranchOmitsACommandWithoutAnIdByTheListedOne() {
    assertThat(idsOf(fork(branchThatEndsACrash(), "'without': ['past-1']")))
        .containsExactly("down");
  }

  @Test
  void anInheritedIdStaysInUse() {
    ControlledSandbox branch = branchThatEndsACrash();

    branch.schedule("down", "60s", CRASH);
    HttpResponse<String> other =
        branch.send("POST", "/commands", "{'id': 'down', 'command': '%s'}".formatted(PAUSE));

    assertThat(other.statusCode()).isEqualTo(409);
    assertThat(idsOf(branch)).containsExactly("down", "past-1");
  }

  @Test
  void aBranchEndsFaultsByTheirListedIdsAlsoBeforeAnInheritedEnd() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    box.command("down", CRASH);
    box.runUntil("50s");
    box.end("down");
    ControlledSandbox branch =
        fork(box, "'at': '10s', 'with': [{'command': '%s'}]".formatted(PAUSE));
    branch.runUntil("20s");

    assertThat(List.of(branch.end("down"), branch.end("past-1"))).containsOnly(204);

    assertThat(branch.get("/faults").findValues("to"))
        .extracting(JsonNode::asInt)
        .containsExactly(20, 20);
  }

  @Test
  void aForkRejectsAMisspelledNode() {
    HttpResponse<String> response =
        ControlledSandbox.create(server, SYSTEM)
            .send("POST", "/forks", "{'with': [{'command': 'chaos node crash --nodes order-0'}]}");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("did you mean orders-0?");
  }

  @Test
  void aComparisonNamesACommandThatIsRefusedDuringTheRun() {
    JsonNode created =
        ControlledSandbox.create(server, STORY)
            .post("/forks", "{'with': [{'at': '5s', 'command': 'chaos end --id cut'}]}");

    assertThat(created.at("/comparison/refusals").findValuesAsText("command"))
        .containsExactly("chaos end --id cut");
  }

  @Test
  void aBranchWithoutAStepThatWaitsRunsAsItWasCompared() {
    ControlledSandbox box = ControlledSandbox.create(server, STORY);
    box.runUntil("2m");
    assertThat(box.get("/forks").findValuesAsText("id")).containsExactly("cut", "repair");

    JsonNode created = box.post("/forks", "{'at': '12s', 'without': ['repair']}");
    ControlledSandbox branch = ControlledSandbox.of(server, created);
    branch.runUntil("2m");

    assertThat(branch.hash())
        .isEqualTo(created.at("/comparison/forked/traceHash").asText())
        .isNotEqualTo(box.hash());
  }

  private ControlledSandbox branchThatEndsACrash() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    box.schedule("down", "60s", CRASH);
    return fork(box, "'with': [{'at': '90s', 'command': 'chaos end --id down'}]");
  }

  private ControlledSandbox fork(ControlledSandbox box, String fields) {
    return ControlledSandbox.of(server, box.post("/forks", "{'compare': false, " + fields + "}"));
  }

  private static List<String> idsOf(ControlledSandbox box) {
    return box.get("/commands").findValuesAsText("id");
  }
}
