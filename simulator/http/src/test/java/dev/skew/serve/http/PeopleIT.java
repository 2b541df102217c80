package dev.skew.serve.http;

import static dev.skew.serve.http.TeamServer.HEADER;
import static dev.skew.serve.http.TeamServer.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PeopleIT {

  private TeamServer server;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    server =
        TeamServer.start(
            directory,
            """
        limits { sandboxes-per-person = 2, streams-per-person = 1, jobs-per-person = 1 }
        limits.replays-per-person = 0, http.external-url = "https://Tools.example:443/a/skew/"
        """);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private JsonNode result(String name) {
    return server.get(TOKEN, "/api/course/trainees/" + name).at("/results/0");
  }

  @Test
  void aTraineePlaysAndListsOnlyUnderTheirOwnName() {
    String other = server.person("neighbor", "trainee");
    server.attempt(other);
    server.attempt(other);
    String token = server.person("Own+1@Example.org", "trainee");
    server.attempt(token);

    assertThat(server.status(token, "POST /api/course/attempts", "{'trainee': 'neighbor'}"))
        .isEqualTo(403);
    assertThat(server.get(token, "/api/sandboxes").findValuesAsText("owner"))
        .containsExactly("own+1@example.org");
    assertThat(server.get(token, "/api/course/trainees").get("trainees")).isEmpty();
  }

  @Test
  void aTrainerIsOnCallInTheirOwnAttempt() {
    String token = server.person("player", "trainer");

    assertThat(server.status(token, "GET " + server.attempt(token) + "/faults", "")).isEqualTo(403);
  }

  @Test
  void aReplacedOrDeletedAttemptIsRecordedAsAbandoned() {
    String token = server.person("quitter", "trainee");
    String first = server.attempt(token);

    server.call(TOKEN, "DELETE " + server.attempt(token), "");

    assertThat(server.status(token, "GET " + first, "")).isEqualTo(404);
    assertThat(result("quitter").get("attempts").asInt()).isEqualTo(2);
    assertThat(result("quitter").at("/last/abandoned").asBoolean()).isTrue();
  }

  @Test
  void finishedAttemptsMakeRoomAndKeepTheirResults() {
    String token = server.person("regular", "trainee");
    for (int i = 0; i < 2; i++) {
      server.call(token, "POST " + server.attempt(token) + "/shell", "{'line': 'finish'}");
    }

    server.attempt(token);

    assertThat(server.get(token, "/api/sandboxes").findValuesAsText("scored"))
        .containsExactly("true", "false");
    assertThat(result("regular").get("attempts").asInt()).isEqualTo(2);
    assertThat(result("regular").findValues("abandoned")).isEmpty();
  }

  @Test
  void attemptsExpireAndSignUpCanBeClosed(@TempDir Path directory) throws Exception {
    try (TeamServer strict =
        TeamServer.start(directory, "limits.attempt-time = 1s, auth-proxy.sign-up = false")) {
      String token = strict.person("idle", "trainee");
      strict.attempt(token);

      Poll.until(() -> strict.get(token, "/api/sandboxes").get("sandboxes").isEmpty());

      assertThat(
              strict
                  .get(token, "/api/course/trainees/idle")
                  .at("/results/0/last/abandoned")
                  .asBoolean())
          .isTrue();
      assertThat(strict.raw(HEADER + ": idle", "GET /api/me", "").status()).isEqualTo(200);
      assertThat(strict.raw(HEADER + ": unknown", "GET /api/me", "").status()).isEqualTo(403);
    }
  }

  @Test
  void anAttemptUnderAnotherNameExpiresIfItHasAnOwner(@TempDir Path directory) throws Exception {
    try (TeamServer strict = TeamServer.start(directory, "limits.attempt-time = 1s")) {
      String token = strict.person("coach", "trainer");
      String start = "POST /api/course/attempts";
      List<JsonNode> kept =
          List.of(
              strict.call(TOKEN, start, "{'trainee': 'guest', 'step': '1s'}"),
              strict.call(token, "POST /api/sandboxes", TeamServer.sandboxRequest()));
      String expiring =
          TeamServer.path(strict.call(token, start, "{'trainee': 'pupil', 'step': '1s'}"));

      Poll.until(() -> strict.status(TOKEN, "GET " + expiring, "") == 404);

      assertThat(strict.get(TOKEN, "/api/course/trainees/pupil").at("/results/0/last/abandoned"))
          .hasToString("true");
      kept.forEach(each -> strict.get(TOKEN, TeamServer.path(each)));
    }
  }

  @Test
  void deletingATrainerRecordsTheAttemptThatTheyStartedForAnother() {
    String token = server.person("mentor", "trainer");
    server.call(token, "POST /api/course/attempts", "{'trainee': 'mentee', 'step': '1s'}");

    server.call(TOKEN, "DELETE /api/people/mentor", "");

    assertThat(result("mentee").at("/last/abandoned").asBoolean()).isTrue();
  }

  @Test
  void forksCountTowardTheSandboxesOfTheirOwner(@TempDir Path directory) throws Exception {
    try (TeamServer small = TeamServer.start(directory, "limits.sandboxes-per-person = 2")) {
      String token = small.person("collector", "trainer");
      JsonNode created = small.call(token, "POST /api/sandboxes", TeamServer.sandboxRequest());
      small.call(
          created.at("/tokens/trainer").asText(),
          "POST " + TeamServer.path(created) + "/forks",
          "");

      assertThat(small.send(token, "POST /api/sandboxes", TeamServer.sandboxRequest()).body())
          .contains("sandboxes-per-person");
    }
  }

  @Test
  void draftsAndTheirDrillsCountAsReplays() {
    String token = server.person("drafter", "trainer");

    assertThat(server.send(token, "POST /api/drafts", "{}").body()).contains("replays-per-person");
    assertThat(server.send(token, "POST /api/drafts/drill", "{}").body())
        .contains("replays-per-person");
  }

  @Test
  void replaysWithASandboxTokenCountIfTheSandboxHasAnOwner() {
    String token = server.person("replayer", "trainer");
    JsonNode owned = server.call(token, "POST /api/sandboxes", TeamServer.sandboxRequest());
    JsonNode ownerless = server.call(TOKEN, "POST /api/sandboxes", TeamServer.sandboxRequest());
    String report = "GET " + TeamServer.path(owned) + "/report";

    assertThat(server.send(token, report, "").body()).contains("replayer", "replays-per-person");
    assertThat(server.send(owned.at("/tokens/trainer").asText(), report, "").body())
        .contains("this sandbox", "replays-per-person");
    server.call(TOKEN, "POST " + TeamServer.path(owned) + "/forks", "");
    server.call(
        ownerless.at("/tokens/trainer").asText(),
        "POST " + TeamServer.path(ownerless) + "/forks",
        "");
  }

  @Test
  void aTraineeCannotStoreUnlimitedText() {
    String token = server.person("wordy", "trainee");
    String post = "POST " + server.attempt(token);
    String silence = "{'matchers': [{'name': 'job', 'value': 'x'}], 'comment': '%s'}";
    String command = "{'command': 'chaos writes resume', 'id': '%s'}";
    String amtool = "{'line': 'amtool silence add job=x --comment " + "x".repeat(200) + "'}";
    for (int length : List.of(32_000, 2_000, 200)) {
      String body = silence.replace("%s", "x".repeat(length));
      Poll.until(() -> server.status(token, post + "/silences", body) == 409);
    }

    assertThat(server.status(token, post + "/silences", silence.replace("%s", "x".repeat(200))))
        .isEqualTo(409);
    assertThat(server.send(token, post + "/shell", amtool).body())
        .contains("limit of 2000000 characters");
    for (String id : List.of("x".repeat(1_001), "past-0")) {
      assertThat(server.status(token, post + "/commands", command.replace("%s", id)))
          .isEqualTo(400);
    }
    assertThat(server.call(token, post + "/shell", "{'line': 'finish'}").toString())
        .as("a refused command does not hold the clock")
        .contains("\"over\":true");
  }

  @Test
  void aJobCountsUntilItEnds() {
    String token = server.person("sweeper", "trainer");
    String small = JsonText.of(Map.of("scenario", TeamServer.DRILL, "lastSeed", 1));
    String large = JsonText.of(Map.of("scenario", TeamServer.DRILL, "lastSeed", 10_000));
    String id = server.call(token, "POST /api/sweeps", large).get("id").asText();

    assertThat(server.send(token, "POST /api/sweeps", small).body()).contains("jobs-per-person");
    server.call(token, "DELETE /api/sweeps/" + id, "");
    Poll.until(() -> server.status(token, "POST /api/sweeps", small) == 201);
  }

  @Test
  @Timeout(300)
  void aRevocationEndsRequestsStreamsAndWebSockets() throws Exception {
    String token = server.person("revoked", "trainee");
    String attempt = server.attempt(token);
    HttpClient client = HttpClient.newHttpClient();
    server.server().runTo(attempt, 5, TOKEN);
    HttpRequest events =
        HttpRequest.newBuilder(server.server().uri(attempt + "/events"))
            .header("Authorization", "Bearer " + token)
            .build();
    Stream<String> stream = client.send(events, BodyHandlers.ofLines()).body();
    CompletableFuture<Integer> closed = new CompletableFuture<>();
    WebSocket socket =
        client
            .newWebSocketBuilder()
            .header("Authorization", "Bearer " + token)
            .buildAsync(
                URI.create(
                    server.server().uri(attempt + "/shell").toString().replace("http", "ws")),
                new WebSocket.Listener() {
                  @Override
                  public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
                    closed.complete(status);
                    return closed;
                  }
                })
            .join();
    assertThat(server.send(token, "GET " + attempt + "/events", "").body())
        .contains("streams-per-person");

    String id = server.get(token, "/api/people/revoked/tokens").at("/tokens/0/id").asText();
    server.call(TOKEN, "DELETE /api/people/revoked/tokens/" + id, "");
    socket.sendText("hint", true).join();
    server.server().runTo(attempt, 15, TOKEN);

    assertThat(server.status(token, "GET " + attempt, "")).isEqualTo(401);
    assertThat(closed.join()).isEqualTo(WebSocket.NORMAL_CLOSURE);
    assertThat(server.get(TOKEN, attempt + "/drill").get("hints")).isEmpty();
    assertThat(stream.toList()).as("the stream ends although the run does not").isNotEmpty();
  }

  @Test
  void theProxySignsUpATraineeAndMustSendOneValidName() throws IOException {
    String header = HEADER + ": New@example.org";

    assertThat(server.raw(header + "\nAuthorization: Bearer an.id.token", "GET /api/me", "").body())
        .contains("{\"name\":\"new@example.org\",\"role\":\"trainee\",\"via\":\"proxy\"}");
    assertThat(server.raw(header + "\n" + header, "GET /api/me", "").status()).isEqualTo(400);
    assertThat(server.raw(HEADER + ": <b>", "GET /api/me", "").status()).isEqualTo(400);
  }

  @Test
  void theExternalUrlAppliesWhetherOrNotTheProxyRemovesThePath() throws IOException {
    for (String prefix : List.of("", "/a/skew")) {
      RawRequest.Response created =
          server.raw(
              TeamServer.bearer(TOKEN) + "\nOrigin: https://tools.example",
              "POST " + prefix + "/api/sandboxes",
              TeamServer.sandboxRequest());

      assertThat(created.head()).contains("Location: /a/skew/api/sandboxes/");
      assertThat(server.get("", prefix + "/openapi.json").at("/servers/0/url").asText())
          .isEqualTo("/a/skew");
    }
  }

  @Test
  void prometheusUrlsNeedNoEscaping() throws IOException {
    String attempt = server.attempt(TOKEN);
    server.server().runTo(attempt, 16, TOKEN);
    for (String query :
        List.of(
            "series?match[]=up",
            "query?query=up{job=\"etcd\"}",
            "query?query=up{job=~\"^etcd|\\\\d\",a!=`b`}[5m]",
            "query?query=up>=1")) {
      assertThat(
              server
                  .raw(
                      TeamServer.bearer(TOKEN),
                      "GET " + attempt + "/prometheus/api/v1/" + query,
                      "")
                  .body())
          .as(query)
          .contains("\"status\":\"success\"", "etcd-0");
    }
  }
}
