package dev.skew.serve.http;

import static dev.skew.serve.http.TeamServer.TOKEN;
import static dev.skew.serve.http.TeamServer.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A trainer withdraws and replaces the links to a hosted drill. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GameDayLinksIT {

  private static final String JOIN = "/drill/participants";

  private TeamServer server;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    server = TeamServer.start(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void onlyAReplacementEndsTheEarlierLinks() {
    GameDay day = GameDay.hostedOn(server);
    String replacement = "{'name': 'Cy', 'replace': true}";
    String old = day.join("cy");
    String further = day.post(day.trainer(), JOIN, "{'name': 'cy'}").get("token").asText();
    assertThat(day.status(old, JOIN, replacement)).isEqualTo(403);
    assertThat(List.of(old, further)).allMatch(day::admits);

    String fresh = day.post(day.trainer(), JOIN, replacement).get("token").asText();

    assertThat(day.status(old, "/drill/channel", "{'text': 'Still here'}")).isEqualTo(401);
    assertThat(day.admits(further)).isFalse();
    assertThat(day.get(fresh, "/drill/channel").get("you").asText()).isEqualTo("cy");
  }

  @Test
  void aWithdrawnColleagueDoesNotBecomeTheTrainer() throws IOException {
    GameDay day = GameDay.hostedOn(server);
    String ada = server.person("ada", "trainer");
    day.postSignedIn(bearer(ada), day.invitation(), JOIN, "{}");

    day.withdraw("/links?participant=ada");

    assertThat(server.send(ada, "GET " + day.path(), "").body())
        .contains("your link was withdrawn");
    assertThat(day.get(TOKEN, "/drill/desk").at("/participants/0/withdrawn").asBoolean()).isTrue();
    day.post(day.trainer(), JOIN, "{'name': 'ada'}");
    assertThat(day.get(ada, "/drill/channel").get("you").asText()).isEqualTo("ada");
  }

  @Test
  void onlyTheTrainerLetsAWithdrawnAccountBackIn(@TempDir Path directory) throws Exception {
    GameDay first;
    String ann;
    try (TeamServer own = TeamServer.start(directory, "")) {
      first = GameDay.hostedOn(own);
      ann = bearer(own.person("ann", "trainee"));
      first.postSignedIn(ann, first.invitation(), JOIN, "{}");
      first.withdraw("/links?participant=ann");
      assertThat(first.postSignedIn(ann, first.invitation(), JOIN, "{}").status()).isEqualTo(409);
    }

    try (TeamServer own = TeamServer.start(directory, "")) {
      GameDay day = new GameDay(own, first.path(), first.invitation(), first.trainer());
      for (String link : List.of(day.invitation(), invite(day), day.join("cy"))) {
        RawRequest.Response refusal = day.postSignedIn(ann, link, JOIN, "{}");
        assertThat(refusal.status()).isEqualTo(409);
        assertThat(refusal.body()).contains("withdrawn; ask the trainer");
        assertThat(day.postSignedIn(ann, link, "/drill/channel", "{'text': 'Hi'}").status())
            .isEqualTo(403);
      }

      day.post(day.trainer(), JOIN, "{'name': 'ann', 'replace': true}");

      assertThat(day.postSignedIn(ann, day.invitation(), JOIN, "{}").status()).isEqualTo(200);
    }
  }

  @Test
  void badRequestsChangeNothing() {
    GameDay day = GameDay.hostedOn(server);

    assertThat(day.withdraw("/links")).isEqualTo(400);
    assertThat(day.withdraw("/links?participant=")).isBetween(400, 404);
    assertThat(day.withdraw("/links?participant=nobody")).isEqualTo(404);
    assertThat(day.status(day.trainer(), "/drill/channel?after=7", "{'text': 'Hi'}"))
        .isEqualTo(400);
    assertThat(day.get(day.invitation(), "/drill/channel").get("messages")).isEmpty();
  }

  @Test
  void aWithdrawalEndsStreamsSocketsAndWaitingLines() throws Exception {
    GameDay day = GameDay.hostedOn(server);
    HttpClient client = HttpClient.newHttpClient();
    String header = "X-Skew-Sandbox-Token";
    URI sandbox = server.server().uri(day.path() + "/");
    HttpRequest request =
        HttpRequest.newBuilder(sandbox.resolve("events")).header(header, day.invitation()).build();
    Stream<String> events = client.send(request, HttpResponse.BodyHandlers.ofLines()).body();
    CompletableFuture<Long> read = inThread(events::count);
    WebSocket socket =
        client
            .newWebSocketBuilder()
            .header(header, day.invitation())
            .buildAsync(
                URI.create("ws:" + sandbox.getSchemeSpecificPart() + "shell"),
                new WebSocket.Listener() {})
            .join();
    day.post(TOKEN, "/clock", "{'action': 'resume'}");
    CompletableFuture<String> line =
        inThread(() -> day.type(day.invitation(), "sleep 50; chaos writes freeze"));
    Poll.until(() -> day.get(TOKEN, "/drill/desk").toString().contains("sleep 50"));

    day.withdraw("/invitations");

    line.join();
    day.runTo(55);
    Poll.until(() -> read.isDone() && socket.isInputClosed());
    assertThat(day.get(TOKEN, "/commands").get("commands")).isEmpty();
  }

  private static <T> CompletableFuture<T> inThread(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
  }

  @Test
  void withdrawalsSurviveARestart(@TempDir Path directory) throws Exception {
    GameDay first;
    List<String> withdrawn;
    List<String> valid;
    try (TeamServer own = TeamServer.start(directory, "")) {
      first = GameDay.hostedOn(own);
      withdrawn = List.of(first.invitation(), invite(first), first.join("cy"));
      String stayer = first.join("stayer");
      first.join("leaver");
      first.withdraw("/invitations");
      // An erasure stores the whole state, so the restart reads both that and a later event.
      own.call(TOKEN, "DELETE /api/people/leaver", "");
      first.withdraw("/links?participant=CY");
      valid = List.of(stayer, invite(first), first.trainer());
    }

    try (TeamServer own = TeamServer.start(directory, "")) {
      GameDay day = new GameDay(own, first.path(), first.invitation(), first.trainer());
      assertThat(valid).allMatch(day::admits);
      assertThat(withdrawn).noneMatch(day::admits);
      assertThat(day.admits(own.person("stayer", "trainee"))).isFalse();
    }
  }

  private static String invite(GameDay day) {
    return day.post(day.trainer(), "/drill/invitations", "").get("token").asText();
  }
}
