package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReadinessIT {

  private static final String TOKEN = TeamServer.TOKEN;
  private static final String ALL = "/api/course/readiness";
  private static final String RESPONSE = "sleep 12; claim crash etcd-1";

  private TeamServer server;
  private String lead;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    server = TeamServer.start(directory, "");
    lead = server.person("lead", "trainer");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private void type(String token, String sandbox, String line) {
    server.call(token, "POST " + sandbox + "/shell", "{'session': 's', 'line': '" + line + "'}");
  }

  private void finish(String token, String sandbox) {
    type(token, sandbox, "finish");
    server.get(token, sandbox + "/drill/score");
  }

  private String play(String token, String line) {
    String sandbox = server.attempt(token);
    type(token, sandbox, line);
    finish(token, sandbox);
    return sandbox;
  }

  private JsonNode row(String name) {
    return server.get(lead, ALL + "/" + name).at("/people/0");
  }

  private String csv(String token, String path) throws IOException {
    return server.raw(TeamServer.bearer(token) + "\nAccept: text/csv", "GET " + path, "").body();
  }

  private Terminal.Answer train(String token, String... arguments) {
    Stream<String> common =
        Stream.of(
            "train",
            "--readiness",
            "--server",
            server.server().uri("").toString(),
            "--token",
            token);
    return Terminal.real().type(Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
  }

  @Test
  void theLeadOpensTheDebriefOfAShownSkill() {
    String ada = server.person("ada", "trainee");
    String sandbox = play(ada, RESPONSE + "; status-update --impact none --status resolved Over");
    JsonNode report = server.get(lead, ALL);

    assertThat(
            Contract.errors(
                OpenApi.get().document().at("/components/schemas/Readiness"), report.toString()))
        .isEmpty();
    assertThat(row("ada").at("/skills/0/status").asText()).isEqualTo("shown");
    assertThat(row("ada").at("/skills/0/evidence/toldUsers").asBoolean()).isTrue();
    assertThat(row("ada").at("/skills/0/tally/passes").asInt()).isOne();
    assertThat(server.get(ada, ALL).get("people")).containsExactly(row("ada"));
    assertThat("/api/sandboxes/" + row("ada").at("/attempts/0/sandbox").asText())
        .isEqualTo(sandbox);
    assertThat(server.status(lead, "GET " + sandbox + "/drill/score", "")).isEqualTo(200);
    assertThat(train(ada).out())
        .contains("ada: 1 of 1 skill shown", "not a certificate", "/debrief?trainee=ada&attempt=");

    server.call(lead, "DELETE " + sandbox, "");

    assertThat(row("ada").at("/attempts/0").has("sandbox")).isFalse();
    assertThat(row("ada").at("/attempts/0/hasDebrief").asBoolean()).isTrue();
    assertThat(row("ada").get("shown").asInt()).isOne();
  }

  @Test
  void aHintOrATrainersMessageIsAssistance() {
    play(server.person("bo", "trainee"), RESPONSE + "; hint; status-update Hello");
    String cy = server.person("cy", "trainee");
    String sandbox = server.attempt(cy);
    server.call(lead, "POST " + sandbox + "/drill/channel", "{'text': 'It is etcd-1'}");
    type(cy, sandbox, RESPONSE);
    finish(cy, sandbox);

    assertThat(List.of(row("bo"), row("cy")))
        .map(each -> each.at("/skills/0/status").asText())
        .containsOnly("assisted");
    assertThat(server.get(cy, sandbox + "/drill/score").get("assisted").asBoolean()).isTrue();
    assertThat(row("bo").at("/skills/0/evidence/toldUsers").asBoolean()).isFalse();
  }

  @Test
  void aPassAfterPracticeWithAChosenSeedIsARepeat() {
    String di = server.person("di", "trainee");
    server.call(di, "POST /api/course/attempts", "{'seed': 1}");
    assertThat(row("di").at("/skills/0/status").asText()).isEqualTo("untried");

    play(di, RESPONSE);

    assertThat(row("di").at("/skills/0/status").asText()).isEqualTo("repeat");
  }

  @Test
  void anIdleParticipantOfAGameDayHasOnlyATeamResult() {
    JsonNode hosted = server.call(lead, "POST /api/course/attempts", "{'hosted': true}");
    String sandbox = TeamServer.path(hosted);
    String link = hosted.get("token").asText();
    String join = "POST " + sandbox + "/drill/participants";
    String idle = server.call(link, join, "{'name': 'idle'}").get("token").asText();
    String busy = server.call(link, join, "{'name': 'busy'}").get("token").asText();
    server.call(idle, "POST " + sandbox + "/drill/channel", "{'text': 'hello'}");
    server.server().runTo(sandbox, 12, lead);
    type(busy, sandbox, "claim crash etcd-1");
    finish(lead, sandbox);

    assertThat(row("idle").at("/skills/0/status").asText()).isEqualTo("team");
    assertThat(row("idle").get("shown").asInt()).isZero();
    assertThat(row("idle").at("/attempts/0/sandbox")).isEqualTo(hosted.get("id"));
  }

  @Test
  void aTraineeCannotReadTheRowOfAnother() throws IOException {
    String sandbox = play(server.person("private", "trainee"), RESPONSE);
    String curious = server.person("curious", "trainee");

    assertThat(csv(lead, ALL)).contains("\nprivate,small,shown,", "\ncurious,small,untried,");
    assertThat(train(lead, "--format", "csv").out()).isEqualTo(csv(lead, ALL));
    assertThat(
            List.of(csv(curious, ALL), server.get(curious, ALL).toString(), train(curious).out()))
        .allSatisfy(text -> assertThat(text).contains("curious").doesNotContain("private"));
    assertThat(csv(curious, ALL + "/private")).contains("requires the trainer role");
    assertThat(train(curious, "--trainee", "private").err()).contains("requires the trainer role");
    assertThat(List.of(ALL + "/private", sandbox + "/drill/score", sandbox + "/drill/report"))
        .map(path -> server.status(curious, "GET " + path, ""))
        .containsOnly(403);
  }

  @Test
  void exportAndDeletionCoverTheRow() throws IOException {
    play(server.person("leaver", "trainee"), RESPONSE);

    assertThat(server.get(TOKEN, "/api/people/leaver/export").at("/attempts/0").toString())
        .contains("\"assisted\":false,\"toldUsers\":false");

    server.call(TOKEN, "DELETE /api/people/leaver", "");

    assertThat(csv(lead, ALL)).doesNotContain("leaver");
    assertThat(row("leaver").get("attempts")).isEmpty();
  }
}
