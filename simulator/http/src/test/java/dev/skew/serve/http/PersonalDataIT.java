package dev.skew.serve.http;

import static dev.skew.serve.http.TeamServer.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.sandbox.AccessTokens;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PersonalDataIT {

  private static final String LEAVER = "leaver@example.org";

  @Test
  void aDeletionRemovesOnePersonAndKeepsTheRestAcrossARestart(@TempDir Path directory)
      throws Exception {
    List<String> paths;
    List<JsonNode> before;
    try (TeamServer server = TeamServer.start(directory, "")) {
      String shared = assertExportAndDeletion(server, server, JournalSettings.file(directory));
      paths =
          List.of(
              shared,
              shared + "/commands",
              shared + "/drill/score",
              "/api/sandboxes",
              "/api/people",
              "/api/course/trainees");
      before = paths.stream().map(path -> server.get(TOKEN, path)).toList();
    }

    try (TeamServer server = TeamServer.start(directory, "")) {
      assertThat(paths.stream().map(path -> server.get(TOKEN, path))).isEqualTo(before);
    }
  }

  /** Returns the path of a drill in which the deleted person took part. */
  static String assertExportAndDeletion(
      TeamServer used, TeamServer managed, JournalSettings journal) throws IOException {
    String leaver = used.person(LEAVER, "trainee");
    String stayer = used.person("stayer", "trainee");
    for (String token : List.of(leaver, stayer, leaver, stayer)) {
      used.attempt(token);
    }
    JsonNode created = used.call(TOKEN, "POST /api/sandboxes", TeamServer.sandboxRequest());
    String shared = TeamServer.path(created);
    takePart(
        used,
        shared,
        TeamServer.bearer(leaver)
            + "\nX-Skew-Sandbox-Token: "
            + created.at("/tokens/onCall").asText());
    assertThat(used.get(TOKEN, shared + "/drill/score").toString()).contains(LEAVER + " submitted");
    assertThat(stored(journal))
        .contains(LEAVER, AccessTokens.hash(leaver))
        .doesNotContain(leaver, "impostor");

    JsonNode export = managed.get(TOKEN, "/api/people/" + LEAVER + "/export");
    JsonNode erased = managed.call(TOKEN, "DELETE /api/people/" + LEAVER, "");

    assertThat(export.get("attempts")).hasSize(1);
    assertThat(export.get("sandboxes")).hasSize(2);
    assertThat(export.findValuesAsText("kind"))
        .contains("line", "command", "claim", "hint", "silence");
    assertThat(export.toString()).doesNotContain("stayer", AccessTokens.hash(leaver));
    assertThat(erased)
        .hasToString("{\"account\":true,\"attempts\":1,\"sandboxes\":1,\"anonymized\":1}");
    assertThat(stored(journal)).doesNotContain(LEAVER, AccessTokens.hash(leaver));
    assertThat(used.get(TOKEN, shared + "/commands").findValuesAsText("by"))
        .containsExactly("deleted person");
    assertThat(used.get(TOKEN, shared + "/silences").findValuesAsText("createdBy"))
        .containsExactly("deleted person");
    assertThat(used.get(stayer, "/api/course/trainees/stayer").get("results")).hasSize(1);
    Poll.until(() -> used.status(leaver, "GET /api/me", "") == 401);
    return shared;
  }

  private static void takePart(TeamServer server, String drill, String headers) throws IOException {
    // More than one batch of a recovery, so that the deletion leaves a long gap in the journal.
    for (int i = 0; i < 410; i++) {
      server.call(TOKEN, "POST " + drill + "/clock", "{'action': 'pause'}");
    }
    server.server().runTo(drill, 15, TOKEN);
    Map<String, String> bodies = new TreeMap<>();
    bodies.put("/commands", "{'command': 'chaos writes resume'}");
    bodies.put("/shell", "{'line': 'claim crash etcd-1; hint', 'session': 'a', 'who': 'impostor'}");
    bodies.put(
        "/silences", "{'matchers': [{'name': 'job', 'value': 'x'}], 'createdBy': 'impostor'}");
    for (Map.Entry<String, String> each : bodies.entrySet()) {
      RawRequest.Response response =
          server.raw(headers, "POST " + drill + each.getKey(), each.getValue());
      assertThat(response.status()).as(response.body()).isLessThan(300);
    }
    server.server().runToEnd(drill, TOKEN);
  }

  static String stored(JournalSettings journal) {
    return Stream.of(
            "event_payload FROM event_journal",
            "snapshot_payload FROM snapshot",
            "body FROM debrief",
            "person FROM debrief_person",
            "name FROM person",
            "person || hash FROM person_token")
        .flatMap(
            column ->
                new Database(journal)
                        .withConnection(
                            sql ->
                                Database.query(
                                    sql,
                                    "SELECT " + column,
                                    row ->
                                        new String(row.getBytes(1), StandardCharsets.ISO_8859_1)))
                        .stream())
        .collect(Collectors.joining());
  }
}
