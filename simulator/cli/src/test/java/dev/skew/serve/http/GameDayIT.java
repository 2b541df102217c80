package dev.skew.serve.http;

import static dev.skew.serve.http.TeamServer.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A team plays a hosted drill through the API and the command line. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GameDayIT {

  private TeamServer server;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    server = TeamServer.start(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private GameDay hostWithCommand(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of("drill", "--server", server.server().uri("").toString(), "--token", TOKEN));
    command.addAll(List.of(arguments));
    Terminal.Answer answer = Terminal.real().type(command.toArray(String[]::new));
    List<MatchResult> links =
        Pattern.compile("http://\\S+(/sandboxes/\\w+)/drill#token=(\\S+)")
            .matcher(answer.out())
            .results()
            .toList();
    assertThat(links).as("%s", answer).hasSize(2);
    return new GameDay(
        server, "/api" + links.get(0).group(1), links.get(0).group(2), links.get(1).group(2));
  }

  @Test
  void aTeamPlaysADrillOfTheCourseAndEachMemberGetsTheResult() {
    GameDay day = hostWithCommand("small", "--host");
    String ada = day.join("ada");
    String bo = day.join("bo");
    assertThat(day.get(ada, "").get("state").asText()).isEqualTo("paused");
    assertThat(day.type(ada, "briefing; wait"))
        .contains("level 1", "only the trainer can skip ahead");
    assertThat(day.type(ada, "role take commander >/dev/null; role give operator bo"))
        .isEqualTo("ada: commander\nbo: operator\n");

    day.runTo(15);
    day.type(bo, "claim crash etcd-1; say freezing writes; chaos writes freeze");
    day.post(day.trainer(), "/drill/channel", "{'as': 'Sales', 'text': 'Any news?'}");
    day.post(
        day.trainer(), "/commands", "{'command': 'chaos node pause --nodes etcd-2 --duration 2s'}");
    JsonNode desk = day.get(day.trainer(), "/drill/desk");

    assertThat(desk.at("/causes/0/diagnosis").asText()).isEqualTo("machine-down etcd-1");
    assertThat(desk.get("feed"))
        .extracting(each -> each.get("kind").asText() + ":" + each.get("who").asText())
        .containsSubsequence("line:ada", "fault:", "change:bo", "complication:trainer");
    assertThat(desk.get("feed").findValuesAsText("text")).last().asString().endsWith("(on etcd-2)");
    assertThat(desk.findValuesAsText("online")).containsExactly("true", "true");
    assertThat(day.type(ada, "channel"))
        .contains(
            "ada handed operator to bo",
            "bo (claim): crash etcd-1",
            "bo: freezing writes",
            "Sales (stakeholder): Any news?");
    assertThat(desk.get("upcoming").findValuesAsText("text"))
        .isNotEmpty()
        .noneMatch(day.type(ada, "channel")::contains);

    day.finish();
    assertThat(day.get(ada, "/drill").at("/course/path").findValuesAsText("who"))
        .containsOnly("ada", "bo");
    assertThat(day.status(day.invitation(), "/drill/participants", "{'name': 'late'}"))
        .isEqualTo(409);
    for (String name : List.of("ada", "bo")) {
      JsonNode progress = server.get(TOKEN, "/api/course/trainees/" + name);
      assertThat(progress.get("gameDays").asInt()).isEqualTo(1);
      assertThat(progress.at("/results/0/drill").asText()).isEqualTo("small");
      assertThat(progress.at("/results/0/last/medal"))
          .isEqualTo(day.get(ada, "/drill/score").get("medal"));
    }
  }

  @Test
  void aScenarioIsADrillOfTheCourseOnlyIfItHasItsText(@TempDir Path directory) throws IOException {
    Path same = Files.writeString(directory.resolve("same.yaml"), TeamServer.DRILL);
    GameDay ofCourse = hostWithCommand(same.toString(), "--seed", "7");
    assertThat(ofCourse.get(ofCourse.invitation(), "/drill").at("/course/name").asText())
        .isEqualTo("small");

    Files.writeString(same, TeamServer.DRILL.replace("20s", "2s"));
    GameDay easier = hostWithCommand(same.toString(), "--host");
    easier.join("cy");
    easier.finish();

    assertThat(server.get(TOKEN, "/api/course/trainees/cy").at("/results/0/drill").asText())
        .isEqualTo("game-day/small");
  }

  @Test
  void announcingACommandCompletesNoRunbookStep() {
    GameDay day = GameDay.hostedOn(server);
    String jo = day.join("jo");

    assertThat(
            day.type(
                jo,
                "say I will query has_leader; status-update has_leader; runbook several-faults"))
        .doesNotContain("[x]");
    assertThat(day.type(jo, "say now; promql etcd_server_has_leader; runbook several-faults"))
        .contains("[x]");
  }

  @Test
  void theDeskShowsWhoTickedAStep() {
    GameDay day = GameDay.hostedOn(server);

    day.post(day.join("max"), "/runbooks/several-faults/steps/1", "");

    assertThat(day.get(day.trainer(), "/drill/desk").at("/participants/0/lastLine/text").asText())
        .isEqualTo("runbook several-faults done 1");
  }

  @Test
  void aHarmlessChangeIsNotListedAsAFault(@TempDir Path directory) throws IOException {
    String restart = "  - { at: 2s, benign: true, fault: chaos node restart --nodes etcd-0 }\n";
    Path file =
        Files.writeString(
            directory.resolve("routine.yaml"),
            TeamServer.DRILL.replace("drill:", restart + "drill:"));
    GameDay day = hostWithCommand(file.toString(), "--host");

    day.runTo(15);

    assertThat(day.get(day.trainer(), "/faults").findValuesAsText("routine"))
        .containsExactly("true", "false");
  }

  @Test
  void pausingCancelsASkipToTheEnd(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("long.yaml"),
            TeamServer.DRILL.replace("duration: 1m", "duration: 6h").replace("at: 10s", "at: 5h"));
    GameDay day = hostWithCommand(file.toString(), "--host");
    JsonNode reply =
        day.post(
            day.trainer(), "/shell", "{'line': 'finish', 'session': 's', 'interactive': true}");
    while (reply.get("virtualSeconds").asDouble() < 10) { // until the skip is under way
      reply = day.post(day.trainer(), "/shell/continue", "{'session': 's'}");
    }

    day.post(day.trainer(), "/clock", "{'action': 'pause'}");

    assertThat(day.get(day.trainer(), "/drill/postmortem").toString())
        .contains("ended the drill", "canceled the skip")
        .doesNotContain("Play stopped");
    do {
      reply = day.post(day.trainer(), "/shell/continue", "{'session': 's'}");
      assertThat(reply.get("err").asText()).doesNotContain("the clock is paused");
    } while (reply.get("running").asBoolean());
    assertThat(reply.get("err").asText()).contains("finish: canceled");
  }

  @Test
  void theTimeAfterAnEarlyEndIsNoSilence(@TempDir Path directory) throws IOException {
    Path outage =
        Files.writeString(
            directory.resolve("outage.yaml"),
            TeamServer.DRILL
                .replace("for: 20s", "for: 9m")
                .replace("duration: 1m", "duration: 10m")
                .replace(
                    "chaos node crash --nodes etcd-1", "'chaos node crash --nodes etcd-1,etcd-2'"));
    GameDay day = hostWithCommand(outage.toString(), "--host");
    day.join("kim");
    day.join("lee");
    assertThat(day.post(day.trainer(), "/shell", "{'line': 'wait'}").at("/notices/0/kind").asText())
        .isEqualTo("page");

    day.finish();

    JsonNode postmortem = day.get(day.trainer(), "/drill/postmortem");
    assertThat(postmortem.get("summary").toString())
        .contains("Users were affected", "Play stopped");
    assertThat(postmortem.get("marks")).isEmpty();
    assertThat(postmortem.toString() + day.get(day.trainer(), "/drill/score"))
        .doesNotContain("Support");
  }

  @Test
  void moreGuestsThanTheirQuotaReadThePostmortemAtOnce(@TempDir Path directory) {
    GameDay day = GameDay.hostedOn(server, server.person("host", "trainer"));
    List<String> guests = IntStream.range(0, 8).mapToObj(i -> day.join("guest " + i)).toList();
    day.finish();

    List<CompletableFuture<JsonNode>> readings =
        guests.stream()
            .map(
                guest ->
                    CompletableFuture.supplyAsync(
                        () -> day.get(guest, "/drill/postmortem"),
                        task -> new Thread(task).start()))
            .toList();

    assertThat(readings).allSatisfy(each -> assertThat(each.join().get("responders")).hasSize(8));
    Path file = directory.resolve("postmortem.md");
    Terminal.real()
        .type(
            "drill",
            "--postmortem",
            file.toString(),
            "--server",
            server.server().uri("").toString(),
            "--sandbox",
            day.get(day.trainer(), "").get("id").asText(),
            "--token",
            day.trainer());
    assertThat(file).content().contains("guest 7");
  }

  @Test
  void nobodyActsUnderTheNameOfAnother() {
    GameDay day = GameDay.hostedOn(server);
    String dee = day.join("dee");
    String account = server.person("eve", "trainee");

    assertThat(day.status(day.invitation(), "/drill/participants", "{'name': 'dee'}"))
        .isEqualTo(409);
    assertThat(day.status(day.invitation(), "/drill/participants", "{'name': 'eve'}"))
        .isEqualTo(409);
    assertThat(
            day.post(day.invitation(), "/drill/claim", "{'who': 'dee', 'claim': 'nothing'}")
                .get("who")
                .asText())
        .isEqualTo("unnamed guest");
    assertThat(day.status(day.invitation(), "/drill/channel", "{'text': 'hello'}")).isEqualTo(403);
    assertThat(day.status(dee, "/drill/channel", "{'text': 'hello', 'as': 'Support'}"))
        .isEqualTo(403);
    assertThat(day.post(dee, "/drill/participants", "{'name': 'eve'}").get("name").asText())
        .isEqualTo("dee");
    assertThat(
            day.post(day.trainer(), "/drill/status-update", "{'who': 'dee', 'text': 'hello'}")
                .get("who")
                .asText())
        .isEqualTo("trainer");
    assertThat(server.status(account, "POST /api/course/attempts", "{'hosted': true}"))
        .isEqualTo(403);
    assertThat(server.status(dee, "GET " + GameDay.hostedOn(server).path(), "")).isEqualTo(401);
  }

  @Test
  void messagesAreLimitedAndChangeNoTraceHash() {
    GameDay quiet = GameDay.hostedOn(server);
    GameDay loud = GameDay.hostedOn(server);
    String fay = loud.join("fay");
    loud.runTo(15);

    assertThat(loud.status(fay, "/drill/channel", "{'text': '" + "x".repeat(501) + "'}"))
        .isEqualTo(400);
    loud.type(fay, "say hello; role take operator; status-update hello");
    Poll.until(
        () ->
            loud.status(fay, "/drill/channel", "{'text': 'chaos node crash --nodes etcd-0'}")
                == 429);
    loud.runTo(40);
    quiet.runTo(40);

    assertThat(loud.get(loud.trainer(), "").get("traceHash").asText())
        .isNotEmpty()
        .isEqualTo(quiet.get(quiet.trainer(), "").get("traceHash").asText());
  }

  @Test
  void aChangeThroughTheKubernetesApiHasItsAuthor() throws IOException {
    JsonNode created =
        server.call(TOKEN, "POST /api/sandboxes", "{'scenario': 'shop', 'drill': true}");
    GameDay day =
        new GameDay(server, TeamServer.path(created), created.at("/tokens/onCall").asText(), TOKEN);
    String gus = day.join("gus");
    day.runTo(10);
    day.post(TOKEN, "/clock", "{'action': 'resume'}");
    String pods = "/kubernetes/api/v1/namespaces/default/pods";
    String pod = day.get(gus, pods).at("/items/0/metadata/name").asText();

    server.call(gus, "DELETE " + day.path() + pods + "/" + pod, "");

    JsonNode participant = day.get(TOKEN, "/drill/desk").at("/participants/0");
    assertThat(day.get(TOKEN, "/commands").findValuesAsText("by")).containsOnly("gus");
    assertThat(participant.get("lastRead").asText()).isEqualTo("/api/v1/namespaces/default/pods");
    assertThat(participant.at("/lastLine/text").asText()).contains("kubectl", "delete");
    day.post(TOKEN, "/clock", "{'action': 'pause'}");
  }

  @Test
  void connectJoinsByNameAndShowsTheChannel(@TempDir Path directory) {
    GameDay day = GameDay.hostedOn(server);
    day.post(day.join("hal"), "/drill/channel", "{'text': 'Who has the logs?'}");
    String link = server.server().uri(day.path()) + "/drill#token=" + day.invitation();

    Terminal.Answer answer =
        Terminal.real()
            .piped("say I do\nexit\n")
            .type("connect", link, "--trainee", "ivy", "--dir", directory.toString());

    assertThat(answer.out()).contains("hal: Who has the logs?");
    assertThat(answer.err()).contains("personal link");
    assertThat(day.type(day.trainer(), "channel")).contains("ivy: I do");
  }

  @Test
  @Tag("soak")
  void aRoomInPostgresOutlivesItsServer(@TempDir Path directory) throws Exception {
    try (PostgresServer database = PostgresServer.startIn(directory)) {
      GameDay first;
      String ada;
      JsonNode before;
      try (TeamServer own = TeamServer.join(directory, database)) {
        first = GameDay.hostedOn(own);
        ada = first.join("ada");
        first.runTo(15);
        first.type(ada, "role take commander; say looking; claim crash etcd-1; status-update Down");
        before = first.get(ada, "/drill/channel").get("messages");
      }

      try (TeamServer one = TeamServer.join(directory, database);
          TeamServer other = TeamServer.join(directory, database)) {
        for (TeamServer each : List.of(one, other)) {
          GameDay day = new GameDay(each, first.path(), first.invitation(), first.trainer());
          assertThat(day.get(ada, "/drill/channel").get("messages")).hasSize(5).isEqualTo(before);
          assertThat(day.type(ada, "role")).isEqualTo("ada: commander\n");
          assertThat(day.get(day.trainer(), "/drill/postmortem").toString()).contains("looking");
        }
      }
    }
  }

  @Test
  void messagesSurviveARestartAndAreErasedWithTheirAuthor(@TempDir Path directory)
      throws Exception {
    String message = "{'text': 'a confidential remark', 'id': 'first'}";
    GameDay first;
    String leaver;
    JsonNode before;
    try (TeamServer own = TeamServer.start(directory, "")) {
      first = GameDay.hostedOn(own);
      leaver = first.join("leaver");
      first.type(first.join("stayer"), "role take commander; say still here");
      first.type(leaver, "say a confidential line");
      before = first.post(leaver, "/drill/channel", message).get("messages");
    }

    try (TeamServer own = TeamServer.start(directory, "")) {
      GameDay day = new GameDay(own, first.path(), first.invitation(), first.trainer());
      assertThat(day.post(leaver, "/drill/channel", message).get("messages")).isEqualTo(before);
      assertThat(day.status(leaver, "/drill/channel", "{'text': 'other', 'id': 'first'}"))
          .isEqualTo(409);
      assertThat(own.get(TOKEN, "/api/people/leaver/export").toString())
          .contains("a confidential remark");
      day.finish();

      assertThat(day.get(leaver, "/drill/postmortem").toString()).contains("confidential");
      own.call(TOKEN, "DELETE /api/people/leaver", "");
      assertThat(day.get(day.trainer(), "/drill/postmortem").toString())
          .doesNotContain("leaver", "confidential");

      assertThat(own.status(leaver, "GET " + day.path(), "")).isEqualTo(401);
      assertThat(day.type(day.trainer(), "channel; role"))
          .contains("still here", "stayer: commander")
          .doesNotContain("leaver", "confidential");
      assertThat(PersonalDataIT.stored(JournalSettings.file(directory)))
          .contains("still here")
          .doesNotContain("leaver", "confidential");
    }
  }
}
