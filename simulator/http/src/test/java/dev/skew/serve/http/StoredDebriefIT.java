package dev.skew.serve.http;

import static dev.skew.serve.http.TeamServer.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalBackup;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredDebriefIT {

  private static final String RESPONSE = "sleep 12; claim crash etcd-1";
  private static final String LEAVER = "leaver";

  @Test
  void aDebriefOutlivesItsEvictedSandboxAndIsRestoredFromABackup(@TempDir Path directory)
      throws Exception {
    Path data = directory.resolve("data");
    Path backup = directory.resolve("backup.db");
    String oldest;
    JsonNode before;
    try (TeamServer server = TeamServer.start(data, "limits.sandboxes-per-person = 3")) {
      String ada = server.person("ada", "trainee");
      oldest = play(server, ada);
      JsonNode score = server.get(ada, "/api/sandboxes/" + oldest + "/drill/score");
      play(server, ada);
      play(server, ada);

      server.attempt(ada);

      before = complete(server, ada, result("ada", oldest));
      assertThat(server.status(ada, "GET /api/sandboxes/" + oldest, "")).isEqualTo(404);
      assertThat(before.has("sandbox")).isFalse();
      assertThat(before.at("/debrief/score")).isEqualTo(score);
      assertThat(before.at("/debrief/path").findValuesAsText("line")).contains(RESPONSE);
      assertThat(before.at("/debrief/postmortem/timeline").findValuesAsText("kind"))
          .contains("cause", "finding");
      assertThat(server.get(ada, "/api/course/readiness").findValuesAsText("hasDebrief"))
          .containsExactly("true", "true", "true");
      new JournalBackup(JournalSettings.file(data)).writeTo(backup);
    }

    Path restored = directory.resolve("restored");
    new JournalBackup(JournalSettings.file(restored)).restoreFrom(backup);
    try (TeamServer server = TeamServer.start(restored, "")) {
      assertThat(server.get(TOKEN, result("ada", oldest))).isEqualTo(before);
    }
  }

  @Test
  void aCrashAfterEitherWriteLosesNeitherTheResultNorTheDebrief(@TempDir Path data)
      throws Exception {
    String withoutTimeline;
    String withoutResult;
    List<JsonNode> before = new ArrayList<>();
    try (TeamServer server = TeamServer.start(data, "")) {
      withoutTimeline = play(server, server.person("ada", "trainee"));
      withoutResult = play(server, server.person("bo", "trainee"));
      before.add(complete(server, TOKEN, result("ada", withoutTimeline)).get("debrief"));
      before.add(complete(server, TOKEN, result("bo", withoutResult)).get("debrief"));
    }
    Database journal = new Database(JournalSettings.file(data));
    journal.update(
        "UPDATE debrief SET complete = FALSE, body = json_remove(body, '$.postmortem', '$.reference')");
    dropFrom(journal, "%" + withoutResult, "sandbox-finished");
    dropFrom(journal, "training", "%");

    try (TeamServer server = TeamServer.start(data, "")) {
      server.get(TOKEN, "/api/sandboxes/" + withoutResult + "/drill/score");

      assertThat(complete(server, TOKEN, result("ada", withoutTimeline)).get("debrief"))
          .isEqualTo(before.get(0));
      assertThat(complete(server, TOKEN, result("bo", withoutResult)).get("debrief"))
          .isEqualTo(before.get(1));
      assertThat(server.get(TOKEN, "/api/course/trainees/bo").at("/results/0/attempts").asInt())
          .isOne();
    }
  }

  /** Removes the last entry of a type from the journal of an entity, with all later entries. */
  private static void dropFrom(Database journal, String entity, String type) {
    int removed =
        journal.update(
            """
            DELETE FROM event_journal WHERE persistence_id LIKE ? AND sequence_number >=
              (SELECT max(sequence_number) FROM event_journal
               WHERE persistence_id LIKE ? AND event_ser_manifest LIKE ?)
            """,
            entity,
            entity,
            type);
    assertThat(removed).isPositive();
  }

  @Test
  void oneServerFollowsTheRulesOfAccessAndErasure(@TempDir Path data) throws Exception {
    try (TeamServer server = TeamServer.start(data, "")) {
      assertAccess(server, server);
      assertErasure(server, server, JournalSettings.file(data));
    }
  }

  @Test
  @Tag("soak")
  void anyServerOfAClusterHasTheDebriefs(@TempDir Path directory) throws Exception {
    try (PostgresServer database = PostgresServer.startIn(directory);
        TeamServer first = TeamServer.join(directory, database);
        TeamServer second = TeamServer.join(directory, database)) {
      assertAccess(first, second);
      assertErasure(
          first,
          second,
          JournalSettings.postgres(
              database.url("postgres"), PostgresServer.USER, PostgresServer.PASSWORD));
    }
  }

  private static void assertAccess(TeamServer used, TeamServer asked) throws IOException {
    String ada = used.person("ada", "trainee");
    String curious = used.person("curious", "trainee");
    String lead = used.person("lead", "trainer");
    String id = play(used, ada);
    String abandoned = idOf(used.attempt(ada));
    JsonNode running = used.call(ada, "POST /api/course/attempts", "{'step': '1s'}");
    used.call(TOKEN, "DELETE /api/sandboxes/" + id, "");

    assertThat(complete(asked, lead, result("ada", id)))
        .isEqualTo(asked.get(ada, result("ada", id)));
    assertThat(asked.status(curious, "GET " + result("ada", id), "")).isEqualTo(403);
    assertThat(asked.status(curious, "GET " + result("curious", id), "")).isEqualTo(404);
    assertThat(asked.status("", "GET " + result("ada", id), "")).isEqualTo(401);
    assertThat(asked.status(running.get("token").asText(), "GET " + result("ada", id), ""))
        .isEqualTo(401);
    assertThat(asked.status(ada, "GET " + result("ada", running.get("id").asText()), ""))
        .as("an attempt that has not ended")
        .isEqualTo(404);
    assertThat(asked.get(ada, result("ada", abandoned)).has("debrief")).isFalse();

    GameDay day = GameDay.hostedOn(used);
    day.postSignedIn(TeamServer.bearer(ada), day.invitation(), "/drill/participants", "{}");
    day.finish();
    String ofTeam = latest(asked, "ada");
    assertThat(asked.status(ada, "GET " + ofTeam, "")).isEqualTo(200);
    day.withdraw("/links?participant=ada");
    used.call(TOKEN, "DELETE " + day.path(), "");
    assertThat(asked.status(ada, "GET " + ofTeam, "")).isEqualTo(403);
    assertThat(asked.get(lead, ofTeam).has("debrief")).isTrue();
  }

  private static void assertErasure(TeamServer used, TeamServer managed, JournalSettings journal) {
    String personalToken = used.person("owner", "trainee");
    GameDay day = GameDay.hostedOn(used);
    playAsTeam(day, personalToken);
    String ofStayer = latest(managed, "stayer");
    JsonNode before = complete(managed, TOKEN, ofStayer);
    used.call(TOKEN, "DELETE " + day.path(), "");
    assertThat(before.toString())
        .contains(LEAVER + " submitted", "private remark", "private update", "private-claim")
        .doesNotContain(personalToken, day.invitation(), day.trainer(), TOKEN);

    JsonNode export = managed.get(TOKEN, "/api/people/" + LEAVER + "/export");
    managed.call(TOKEN, "DELETE /api/people/" + LEAVER, "");

    assertThat(export.at("/debriefs/0/entries").toString())
        .contains("private remark", "private update", "private-claim");
    assertThat(export.at("/debriefs/0/debrief/score/medal")).isEqualTo(before.at("/attempt/medal"));
    assertThat(export.toString()).doesNotContain("stayer", "my own words");
    JsonNode after = managed.get(TOKEN, ofStayer);
    assertThat(errors("StoredDebrief", after.get("debrief"))).isEmpty();
    assertThat(errors("PersonalData", export)).isEmpty();
    assertThat(after.toString()).contains("deleted person submitted", "my own words");
    assertThat(after.findValues("medal")).isEqualTo(before.findValues("medal"));
    assertThat(PersonalDataIT.stored(journal)).doesNotContainIgnoringCase(LEAVER, "private");

    managed.call(TOKEN, "DELETE /api/people/stayer", "");

    assertThat(PersonalDataIT.stored(journal)).doesNotContain("stayer", "my own words");
    assertThat(new Database(journal).all("SELECT id FROM debrief", row -> row.getString(1)))
        .doesNotContain(idOf(day.path()));
  }

  private static Iterable<?> errors(String schema, JsonNode value) {
    return Contract.errors(
        OpenApi.get().document().at("/components/schemas/" + schema), value.toString());
  }

  private static void playAsTeam(GameDay day, String personalToken) {
    String leaver = day.join(LEAVER);
    String stayer = day.join("stayer");
    day.runTo(12);
    day.type(leaver, "claim crash etcd-1");
    day.type(leaver, "claim private-claim");
    day.type(leaver, "status-update --impact none --status identified --next 5m private update");
    day.type(leaver, "amtool silence add job=x --comment private");
    day.runTo(14);
    day.type(leaver, "ssh etcd-2 sudo systemctl restart etcd # private comment");
    day.post(leaver, "/drill/channel", "{'text': 'private remark'}");
    day.post(stayer, "/drill/channel", "{'text': 'Thanks, Leaver, these are my own words'}");
    day.post(day.trainer(), "/drill/roles", "{'role': 'commander', 'to': '" + LEAVER + "'}");
    day.type(stayer, "echo %s %s %s".formatted(personalToken, day.invitation(), day.trainer()));
    day.type(stayer, "echo --token " + TOKEN);
    day.finish();
  }

  /** Plays an attempt to its end, and returns its ID. */
  private static String play(TeamServer server, String token) {
    String sandbox = server.attempt(token);
    for (String line : List.of(RESPONSE, "finish")) {
      server.call(token, "POST " + sandbox + "/shell", "{'session': 's', 'line': '" + line + "'}");
    }
    server.get(token, sandbox + "/drill/score");
    return idOf(sandbox);
  }

  private static JsonNode complete(TeamServer server, String token, String result) {
    Poll.until(() -> server.get(token, result).path("complete").asBoolean());
    return server.get(token, result);
  }

  private static String latest(TeamServer server, String trainee) {
    JsonNode row = server.get(TOKEN, "/api/course/readiness/" + trainee);
    return result(trainee, row.at("/people/0/attempts/0/attempt/id").asText());
  }

  private static String result(String trainee, String attempt) {
    return "/api/course/trainees/%s/attempts/%s".formatted(trainee, attempt);
  }

  private static String idOf(String sandbox) {
    return sandbox.substring(sandbox.lastIndexOf('/') + 1);
  }
}
