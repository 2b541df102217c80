package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.serve.http.RunningServer;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Each test starts 15 seconds into a drill with a partition. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DrillEndpointsIT {

  private static final String SCENARIO =
      """
      name: drill
      duration: 90s
      topology: { nodes: [{ role: etcd, count: 5 }, { role: client, count: 1 }] }
      workloads:
        - { name: config, target: consensus, open: { rate: 20/s }, keys: { count: 5 }, mix: { write: 100 } }
      timeline:
        - { at: 10s, for: 20s, fault: 'chaos network partition --nodes etcd-3,etcd-4' }
      """;

  private RunningServer server;
  private String sandbox;
  private String trainer;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @BeforeEach
  void createDrill() {
    Map<String, Object> request =
        Map.of("scenario", SCENARIO, "speed", 0, "drill", true, "hints", 1);
    JsonNode created =
        server.post("/api/sandboxes", new ObjectMapper().valueToTree(request).toString());
    sandbox = "/api/sandboxes/" + created.get("id").asText();
    trainer = created.get("tokens").get("trainer").asText();
    server.runTo(sandbox, 15, trainer);
  }

  private JsonNode post(String path, Map<String, ?> fields) {
    return server.post(sandbox + path, new ObjectMapper().valueToTree(fields).toString());
  }

  @Test
  void aPracticeDrillHasABriefingAndExplainsItsScore() {
    Map<String, Object> request =
        Map.of("scenario", SCENARIO + "description: Two members are cut off.", "selfPaced", true);
    JsonNode created =
        server.post("/api/sandboxes", new ObjectMapper().valueToTree(request).toString());
    sandbox = "/api/sandboxes/" + created.get("id").asText();

    assertThat(shell("briefing").get("out").asText()).startsWith("Practice drill");
    assertThat(server.get(sandbox + "/drill").toString()).doesNotContain("cut off");

    shell("claim disk etcd-0; finish");

    assertThat(server.get(sandbox + "/drill").at("/course/debrief/0").asText())
        .isEqualTo("Two members are cut off.");
    assertThat(server.get(sandbox + "/drill/score").get("claims"))
        .singleElement()
        .matches(claim -> claim.has("explanation"));
  }

  @Test
  void everyClientIsAskedWhatAnAmbiguousClaimMeans() {
    assertThat(
            post("/shell", Map.of("line", "claim disk etcd", "session", "a", "interactive", true))
                .toString())
        .contains("which nodes of etcd?");
    assertThat(post("/drill/claim", Map.of("claim", "crash", "interactive", true)).toString())
        .contains("where?");

    assertThat(shell("claim disk etcd").get("err").asText()).contains("which nodes of etcd?");
    assertThat(post("/drill/claim", Map.of("claim", "crash")).toString()).contains("where?");

    assertThat(server.get(sandbox + "/drill").get("claims")).isEmpty();
  }

  @Test
  void workloadsAreOfferedAsPlaces() {
    JsonNode created =
        server.post(
            "/api/sandboxes", "{\"scenario\": \"oom-loop\", \"speed\": 0, \"drill\": true}");

    assertThat(
            server.get("/api/sandboxes/" + created.get("id").asText() + "/drill").get("workloads"))
        .extracting(JsonNode::asText)
        .contains("web");
    assertThat(server.get(sandbox + "/drill").get("workloads")).isEmpty();
  }

  @Test
  void faultClassesComeFromTheRegistry() {
    List<String> registered = FaultTypes.classes().stream().map(FaultClass::label).toList();

    JsonNode classes = server.get(sandbox + "/drill/classes").get("classes");

    assertThat(classes.findValuesAsText("name")).isEqualTo(registered);
    assertThat(classes.get(0).get("aliases")).extracting(JsonNode::asText).contains("split-brain");
    assertThat(classes.findValuesAsText("description"))
        .contains("the network between nodes is broken", "replicas are behind");
    assertThat(server.get("/openapi.json").at("/components/schemas/FaultClass/enum"))
        .extracting(JsonNode::asText)
        .isEqualTo(registered);
  }

  private JsonNode shell(String line) {
    return post("/shell", Map.of("line", line));
  }

  private JsonNode score() {
    return RunningServer.json(server.send("GET", sandbox + "/drill/score", "", trainer));
  }

  @Test
  void correctClaimIsScored() {
    assertThat(post("/drill/hint", Map.of("who", "ada")).get("level").asInt()).isEqualTo(1);
    assertThat(post("/drill/hint", Map.of("who", "ada")).get("level").asInt()).isZero();
    post("/drill/claim", Map.of("who", "ada", "claim", "partition etcd-3,etcd-4"));
    server.runToEnd(sandbox, trainer);

    JsonNode fault = score().get("faults").get(0);
    assertThat(fault.get("class").asText()).isEqualTo("partition");
    assertThat(fault.get("detection").get("medal").asText()).isEqualTo("gold");
    assertThat(fault.get("detection").get("evidence").asText()).contains("unnamed guest", "hints");
  }

  @Test
  void onlyTheTrainerSeesTheScoreBeforeTheEnd() {
    HttpResponse<String> early = server.send("GET", sandbox + "/drill/score", "", "");
    assertThat(early.statusCode()).isEqualTo(403);
    assertThat(early.body()).contains("until the drill ends");
    server.runToEnd(sandbox, trainer);

    assertThat(server.get(sandbox + "/drill/score").get("medal").asText()).isEqualTo("fail");
  }

  @Test
  void faultsInjectedByTheTrainerAreScored() {
    server.runTo(sandbox, 40, trainer);
    server.send(
        "POST",
        sandbox + "/commands",
        "{\"command\": \"chaos node pause --nodes etcd-1 --duration 10s\"}",
        trainer);
    server.runToEnd(sandbox, trainer);

    JsonNode injected = score().get("faults").get(1);
    assertThat(injected.get("class").asText()).isEqualTo("pause");
    assertThat(injected.get("detection").get("medal").asText()).isEqualTo("fail");
  }

  @Test
  void claimsAndHintsFromTheShellAreScored() {
    assertThat(shell("hint").get("out").asText()).contains("etcdctl endpoint status");
    assertThat(shell("claim partition etcd-3,etcd-4").get("exitCode").asInt()).isZero();

    assertThat(score().get("claims").get(0).get("right").asBoolean()).isTrue();
    assertThat(score().get("hints")).hasSize(1);
  }

  @Test
  void respondersSeeClaimsButNotTheirCorrectness() {
    post("/drill/hint", Map.of("who", "ada"));
    post("/drill/claim", Map.of("who", "ben", "claim", "partition etcd-0"));

    JsonNode drill = server.get(sandbox + "/drill");
    assertThat(drill.get("hints").get(0).get("hint").asText()).contains("etcdctl endpoint status");
    assertThat(drill.get("claims"))
        .hasToString("[{\"at\":15,\"who\":\"unnamed guest\",\"claim\":\"partition etcd-0\"}]");
  }

  @Test
  void invalidAndLateClaimsAreRejected() {
    assertThat(shell("claim partition etcd-9").get("err").asText())
        .startsWith("unknown node \"etcd-9\"; did you mean etcd-");
    assertThat(post("/drill/claim", Map.of("claim", "partitoin")).get("detail").asText())
        .contains("did you mean partition?", "man claim");
    assertThat(post("/drill/claim", Map.of("claim", "x,".repeat(9_000))).get("detail").asText())
        .contains("is limited to 4096 characters");
    assertThat(post("/drill/claim", Map.of("claim", "\u001b[2J")).get("detail").asText())
        .contains("control characters");
    assertThat(
            post("/drill/claim", Map.of("who", "<b>", "claim", "nothing")).get("detail").asText())
        .startsWith("who must be 1 to 40");
    server.runToEnd(sandbox, trainer);

    HttpResponse<String> late =
        server.send("POST", sandbox + "/drill/claim", "{\"claim\": \"nothing\"}", "");
    assertThat(late.statusCode()).isEqualTo(409);
    assertThat(late.body()).contains("the drill has ended");
    assertThat(shell("claim nothing").get("err").asText()).startsWith("the drill has ended");
    assertThat(score().get("claims")).isEmpty();
  }
}
