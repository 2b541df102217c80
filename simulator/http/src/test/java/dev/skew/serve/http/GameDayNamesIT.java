package dev.skew.serve.http;

import static dev.skew.serve.http.TeamServer.TOKEN;
import static dev.skew.serve.http.TeamServer.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** In a hosted drill, nobody acts under the name of another. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GameDayNamesIT {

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
  void aGuestWhoPicksTheNameOfAnAccountIsToldToSignIn() throws IOException {
    GameDay day = GameDay.hostedOn(server);
    String ann = server.person("ann", "trainee");

    for (String name : List.of("Ann", " ann ", "ａｎｎ")) {
      HttpResponse<String> refusal =
          server.send(day.invitation(), "POST " + day.path() + JOIN, "{'name': '" + name + "'}");
      assertThat(refusal.statusCode()).isEqualTo(409);
      assertThat(refusal.body()).contains("ann has an account; sign in");
    }

    assertThat(day.postSignedIn(bearer(ann), day.invitation(), JOIN, "{}").status()).isEqualTo(200);
    assertThat(day.post(day.trainer(), JOIN, "{'name': 'ANN'}").get("name").asText())
        .isEqualTo("ann");
    assertThat(day.type(day.trainer(), "role give operator Ann")).isEqualTo("ann: operator\n");
    assertThat(day.status(day.trainer(), "/drill/channel", "{'as': 'Ann', 'text': 'Hi'}"))
        .isEqualTo(409);
  }

  @Test
  void theNamesOfStakeholdersStayTakenAfterARestart(@TempDir Path directory) throws Exception {
    GameDay first;
    try (TeamServer own = TeamServer.start(directory, "")) {
      first = GameDay.hostedOn(own);
      first.post(first.trainer(), "/drill/channel", "{'as': 'Maria', 'text': 'Any news?'}");
      assertThat(joinStatus(first, "Maria")).isEqualTo(409);
    }

    try (TeamServer own = TeamServer.start(directory, "")) {
      GameDay day = new GameDay(own, first.path(), first.invitation(), first.trainer());
      assertThat(List.of("Maria", "ｍａｒｉａ", "support"))
          .allMatch(name -> joinStatus(day, name) == 409);
      assertThat(day.status(day.trainer(), JOIN, "{'name': 'MARIA'}")).isEqualTo(409);
      String maria = bearer(own.person("maria", "trainee"));
      assertThat(day.postSignedIn(maria, day.invitation(), JOIN, "{}").status()).isEqualTo(409);
    }
  }

  @Test
  void aRefusalDoesNotTellWhichStakeholdersAreYetToWrite() {
    String script =
        """
        drill:
          level: 1
          stakeholders:
            - { from: Sales, after: 1s, kind: update-request, text: Any news? }
            - { from: Network team, after: 10m, kind: wrong-lead, text: Is it DNS? }
        """;
    String scenario =
        TeamServer.DRILL
            .replace("1m", "20m")
            .replace("for: 20s, ", "")
            .replace("drill: { level: 1 }\n", script);
    JsonNode created =
        server.call(
            TOKEN,
            "POST /api/sandboxes",
            JsonText.object(
                json -> json.put("scenario", scenario).put("drill", true).put("speed", 0)));
    GameDay day =
        new GameDay(server, TeamServer.path(created), created.at("/tokens/onCall").asText(), TOKEN);
    day.runTo(180);
    assertThat(day.type(day.invitation(), "channel")).contains("Sales (stakeholder)");

    assertThat(joinStatus(day, "sales")).isEqualTo(409);
    assertThat(joinStatus(day, "Network team")).isEqualTo(200);
    // This drill replaces the request from support.
    assertThat(joinStatus(day, "Support")).isEqualTo(409);
  }

  private static int joinStatus(GameDay day, String name) {
    return day.status(day.invitation(), JOIN, "{'name': '" + name + "'}");
  }

  @Test
  void theBareInvitationActsAsAnUnnamedGuest() {
    GameDay day = GameDay.hostedOn(server, server.person("bo", "trainer"));
    String link = day.invitation();
    day.join("dee");

    day.post(link, "/shell", "{'line': 'chaos unit restart --nodes etcd-1', 'who': 'bo'}");
    day.post(link, "/commands", "{'command': 'chaos writes freeze'}");
    day.post(link, "/drill/claim", "{'claim': 'nothing', 'who': 'Dee'}");
    day.post(link, "/drill/status-update", "{'text': 'Looking', 'who': 'trainer'}");
    day.post(link, "/drill/hint", "{'who': 'bo'}");
    day.post(link, "/runbooks/several-faults/steps/1", "");

    assertThat(day.get(TOKEN, "/commands").findValuesAsText("by"))
        .containsExactly("unnamed guest", "unnamed guest");
    assertThat(day.get(TOKEN, "/drill/desk").findValuesAsText("who")).containsOnly("unnamed guest");
    assertThat(day.type(link, "channel"))
        .contains("unnamed guest (claim)", "unnamed guest (update)");
    day.finish();
    JsonNode postmortem = day.get(TOKEN, "/drill/postmortem");
    assertThat(postmortem.get("timeline"))
        .filteredOn(each -> each.get("kind").asText().equals("change"))
        .extracting(each -> each.get("who").asText())
        .containsOnly("unnamed guest");
    assertThat(postmortem.get("responders"))
        .extracting(JsonNode::asText)
        .containsExactly("dee", "unnamed guest");
  }

  @Test
  void silencesAndAcknowledgmentsHaveTheSameAuthor() {
    GameDay day = GameDay.hostedOn(server);
    String link = day.invitation();
    String silence =
        "'matchers': [{'name': 'job', 'value': 'x', 'isRegex': false}], 'createdBy': 'eli', 'comment': 'c'";
    String period =
        "'startsAt': '%s', 'endsAt': '%s'"
            .formatted(Instant.now(), Instant.now().plusSeconds(3600));
    day.join("eli");
    day.runTo(40);
    String alert = day.get(link, "/alerts").at("/alerts/0/fingerprint").asText();

    day.post(link, "/silences", "{" + silence + "}");
    day.post(link, "/alertmanager/api/v2/silences", "{" + silence + ", " + period + "}");
    day.type(link, "amtool silence add job=x --comment c --author eli");
    day.type(day.trainer(), "amtool silence add job=x --comment c --author eli");
    JsonNode acknowledged = day.post(link, "/alerts/" + alert + "/acknowledge", "{'by': 'Eli'}");

    assertThat(day.get(link, "/silences").findValuesAsText("createdBy"))
        .containsExactly("unnamed guest", "unnamed guest", "unnamed guest", "trainer");
    assertThat(acknowledged.findValuesAsText("by")).containsExactly("unnamed guest");
  }

  @Test
  void aLaterAccountNeedsTheLinkOfTheGuestWhoHasItsName() throws IOException {
    GameDay day = GameDay.hostedOn(server);
    String guest = day.join("fay");
    day.type(guest, "NOTE=private");
    String proxy = TeamServer.HEADER + ": fay";
    String line = "{'line': 'echo $NOTE; claim nothing', 'session': 's'}";

    assertThat(server.raw(proxy, "GET " + day.path(), "").status()).isEqualTo(403);
    assertThat(day.postSignedIn(proxy, day.invitation(), JOIN, "{}").status()).isEqualTo(409);
    assertThat(day.postSignedIn(proxy, day.invitation(), "/shell", line).body())
        .doesNotContain("private");
    assertThat(day.postSignedIn(proxy, guest, "/shell", line).body()).contains("private");
    assertThat(day.get(guest, "/drill").get("claims").findValuesAsText("who"))
        .containsExactly("unnamed guest", "fay");
  }

  @Test
  void aGuestIsOnePersonInEverySpelling() {
    GameDay first = GameDay.hostedOn(server);
    GameDay second = GameDay.hostedOn(server);
    first.type(first.join("Zoe\u0308"), "say early remark");
    second.type(second.join("ZOË"), "say late remark");
    first.finish();
    second.finish();
    assertThat(server.get(TOKEN, "/api/course/trainees/Zo%C3%AB").get("gameDays").asInt())
        .isEqualTo(2);
    assertThat(server.get(TOKEN, "/api/people/zo%C3%AB/export").toString())
        .contains("early remark", "late remark");
    String after =
        "/drill/channel?after=" + second.get(TOKEN, "/drill/channel").get("cursor").asText();
    assertThat(second.get(TOKEN, after).get("messages")).isEmpty();

    JsonNode erased = server.call(TOKEN, "DELETE /api/people/zo%C3%AB", "");

    assertThat(erased.get("attempts").asInt()).isEqualTo(2);
    assertThat(first.type(TOKEN, "channel")).doesNotContain("remark");
    assertThat(second.get(TOKEN, after).toString())
        .contains("\"partial\":false")
        .doesNotContain("remark");
  }

  @Test
  void erasingAnAccountSparesAnotherThatIsSpelledAlike() {
    GameDay day = GameDay.hostedOn(server);
    server.person("gus", "trainee");
    String other = server.person("Gus", "trainee");
    day.post(TOKEN, JOIN, "{'name': 'Gus'}");
    day.type(other, "say still here");

    server.call(TOKEN, "DELETE /api/people/gus", "");

    assertThat(day.type(other, "channel")).contains("Gus: still here");
  }
}
