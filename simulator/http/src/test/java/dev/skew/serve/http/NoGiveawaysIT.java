package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.testkit.Soak;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** During a drill, no response to on-call separates causes that monitoring cannot separate. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NoGiveawaysIT {

  /** Each cause also has its own names, texts and future. */
  private static final String SCENARIO =
      """
      name: drill-%1$d
      duration: %2$dm
      assumptions: [The cause is number %1$d.]
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: service, service: web }
          - { role: service, service: payments }
          - { role: client }
      services:
        graph: [{ name: web }, { name: payments, external: {}, tokens: {} }]
        edges: [{ from: web, to: payments }]
      workloads:
        - { name: config, target: consensus, open: { rate: 1/s }, mix: { write: 1 } }
        - { name: users, target: services, open: { rate: 1/s } }
      timeline: [%3$s, { id: later-%1$d, at: %1$d1m, fault: chaos node pause --nodes etcd-2 }]
      drill: { level: 1, noise: %4$b, debrief: cause %1$d }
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

  /** A cause is a list of commands, separated by commas. */
  static Stream<List<String>> groups() {
    return Stream.of(
            // Two ways to stop a server, one with trouble inside another company.
            List.of(
                "unit stop --nodes etcd-1",
                "unit kill --signal term --nodes etcd-1, time jump --by +5s --nodes payments-0"),
            List.of(
                "network partition --cause firewall --nodes etcd-1",
                "network partition --cause qdisc --nodes etcd-1",
                "network partition --cause switch --nodes etcd-1"),
            List.of(
                "node crash --kind power --nodes etcd-1", "node crash --kind torn --nodes etcd-1"))
        .limit(Soak.ENABLED ? Long.MAX_VALUE : 1);
  }

  @ParameterizedTest
  @MethodSource("groups")
  void everyRouteGivesTheSameResponse(List<String> causes) {
    Map<String, String> first = OnCallResponses.of(server, drill(1, causes.get(0)));
    SoftAssertions softly = new SoftAssertions();
    for (int i = 1; i < causes.size(); i++) {
      String cause = causes.get(i);
      OnCallResponses.of(server, drill(i + 1, cause))
          .forEach(
              (request, response) ->
                  softly
                      .assertThat(difference(response, first.getOrDefault(request, "")))
                      .as(cause + ": " + request)
                      .isEmpty());
    }
    softly.assertAll();
  }

  /** Only queries and tools tell a killed, a frozen and a powered-off member apart. */
  @Test
  void theClusterViewHasOneStatusForAServerThatDoesNotAnswer() {
    Set<String> seen = new HashSet<>();
    List<String> truth = new ArrayList<>();
    for (String fault : List.of("crash --kind kill", "pause", "crash --kind power")) {
      SandboxFixture drill = drill(1, "node " + fault + " --nodes etcd-0,etcd-1,etcd-2");
      JsonNode member = get(drill, "/map", drill.onCall()).at("/nodes/0");
      assertThat(member.get("status").asText()).isEqualTo("unreachable");
      seen.add(member.toString() + get(drill, "/timeline", drill.onCall()).get("phases"));
      truth.add(get(drill, "/map", drill.trainer()).at("/nodes/0/status").asText());
    }
    assertThat(seen).hasSize(1);
    assertThat(truth).containsExactly("down", "paused", "off");
  }

  @Test
  void onCallSeesPodsAndWhoChangedThem() {
    SandboxFixture drill = drill(1, "service release --service web --version v2.2.0 --fail 100%");

    JsonNode workloads = get(drill, "/workloads", drill.onCall());

    assertThat(workloads.get("pods").findValuesAsText("service"))
        .contains("web")
        .doesNotContain("payments");
    assertThat(workloads.at("/changes/0").toString())
        .contains("\"service\":\"web\"", "\"author\":\"deploy-pipeline\"", "v2.2.0")
        .doesNotContain("fail");
  }

  private JsonNode get(SandboxFixture drill, String path, String token) {
    return RunningServer.json(server.send("GET", drill.path() + path, "", token));
  }

  private SandboxFixture drill(int number, String cause) {
    String entries =
        Stream.of(cause.split(", ", -1))
            .map(fault -> "{ at: 20s, fault: 'chaos %s' }".formatted(fault))
            .collect(Collectors.joining(", "));
    String scenario = SCENARIO.formatted(number, 40 + number, entries, Soak.ENABLED);
    JsonNode created =
        server.post(
            "/api/sandboxes",
            new ObjectMapper()
                .valueToTree(Map.of("scenario", scenario, "speed", 0, "drill", true))
                .toString());
    SandboxFixture drill =
        new SandboxFixture(
            created.get("id").asText(),
            created.at("/tokens/trainer").asText(),
            created.at("/tokens/onCall").asText());
    server.runTo(drill.path(), Soak.ENABLED ? 120 : 35, drill.trainer());
    return drill;
  }

  /** The first place at which two long texts differ; empty if they are equal. */
  private static String difference(String one, String other) {
    int at = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    UnaryOperator<String> around =
        text -> text.substring(Math.max(0, at - 200), Math.min(text.length(), at + 80));
    return at < 0 ? "" : around.apply(one) + "\ninstead of\n" + around.apply(other);
  }
}
