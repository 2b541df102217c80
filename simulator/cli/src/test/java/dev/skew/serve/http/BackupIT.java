package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.oracle.RealTools;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.Checkout;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the backup and restore commands of docs/server/hosting.md. */
class BackupIT {

  private static final String ADMIN = "the-token-of-the-server";
  private static final String SETTINGS = "http.token = " + ADMIN;
  private static final String PERSON = "/api/people/trainee@example.org";
  private static final String PROGRESS = "/api/course/trainees/trainee@example.org";

  @TempDir private Path directory = Path.of("");

  private record Saved(String sandbox, String hash, String token, JsonNode progress) {}

  @Test
  void restoresAFileJournalOverTheFilesOfACrashedServer() throws Exception {
    Path live = directory.resolve("live");
    Path crashed = Files.createDirectory(directory.resolve("crashed"));
    Saved saved;
    try (RunningServer server = new RunningServer(live, SETTINGS)) {
      saved = fill(server);
      runDocumented("SKEW_DATA=live", "skew backup");
      erase(server, saved);
      Bash.run(directory, "cp live/journal.db* crashed");
    }
    assertThat(crashed.resolve("journal.db-wal")).isNotEmptyFile();

    runDocumented("SKEW_DATA=crashed", "skew restore");

    assertRestored(crashed, SETTINGS, saved);
  }

  @Test
  void restoresAPostgresJournal(@TempDir Path database) throws Exception {
    RealTools.require("pg_dump", "pg_restore", "createdb");
    try (PostgresServer postgres = PostgresServer.startIn(database)) {
      String variables =
          "PGHOST=127.0.0.1 PGPORT=%s PGUSER=%s PGPASSWORD=%s"
              .formatted(
                  postgres.url("").replaceAll(".*:|/", ""),
                  PostgresServer.USER,
                  PostgresServer.PASSWORD);
      Bash.run(directory, variables + " createdb skew");
      Saved saved;
      try (RunningServer server = new RunningServer(directory, settings(postgres, "skew"))) {
        saved = fill(server);
        runDocumented(variables, "pg_dump");
        erase(server, saved);
      }

      runDocumented(variables, "createdb");

      assertRestored(directory, settings(postgres, "restored"), saved);
    }
  }

  private static String settings(PostgresServer postgres, String database) {
    return "%s, journal { kind = postgresql, url = \"%s\", user = %s, password = %s }"
        .formatted(SETTINGS, postgres.url(database), PostgresServer.USER, PostgresServer.PASSWORD);
  }

  private void runDocumented(String variables, String start) throws Exception {
    String block =
        Pattern.compile("(?s)```(?:ba)?sh\n(" + start + ".*?)```")
            .matcher(Files.readString(Checkout.path("docs/server/hosting.md")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    Bash.run(directory, "export " + variables + "\n" + block);
  }

  private static Saved fill(RunningServer server) {
    call(server, "PUT", PERSON, "{\"role\": \"trainee\"}", ADMIN);
    String token = call(server, "POST", PERSON + "/tokens", "{}", ADMIN).get("token").asText();
    String attempt =
        path(call(server, "POST", "/api/course/attempts", "{\"drill\": \"member-down\"}", token));
    call(server, "DELETE", attempt, "", ADMIN);
    JsonNode progress = call(server, "GET", PROGRESS, "", token);
    assertThat(progress.toString()).contains("abandoned");
    String sandbox =
        path(
            call(
                server,
                "POST",
                "/api/sandboxes",
                "{\"scenario\": \"plain-cluster\", \"speed\": 0}",
                ADMIN));
    server.runTo(sandbox, 5, ADMIN);
    pauseLeader(server, sandbox);
    server.runTo(sandbox, 65, ADMIN);
    pauseLeader(server, sandbox); // its acknowledgment shows that the time is stored
    return new Saved(sandbox, hash(server, sandbox), token, progress);
  }

  private static void erase(RunningServer server, Saved saved) {
    call(server, "DELETE", saved.sandbox(), "", ADMIN);
    call(server, "DELETE", PERSON, "", ADMIN);
  }

  private static void assertRestored(Path data, String settings, Saved saved) {
    try (RunningServer server = new RunningServer(data, settings)) {
      assertThat(hash(server, saved.sandbox())).isNotEmpty().isEqualTo(saved.hash());
      assertThat(call(server, "GET", saved.sandbox() + "/commands", "", ADMIN).toString())
          .contains("node pause");
      assertThat(call(server, "GET", PROGRESS, "", saved.token())).isEqualTo(saved.progress());
      pauseLeader(server, saved.sandbox());
    }
  }

  private static void pauseLeader(RunningServer server, String sandbox) {
    call(
        server,
        "POST",
        sandbox + "/commands",
        "{\"command\": \"chaos node pause --nodes leader --duration 3s\"}",
        ADMIN);
  }

  private static String hash(RunningServer server, String sandbox) {
    return call(server, "GET", sandbox, "", ADMIN).get("traceHash").asText();
  }

  private static String path(JsonNode created) {
    return "/api/sandboxes/" + created.get("id").asText();
  }

  private static JsonNode call(
      RunningServer server, String method, String path, String body, String token) {
    HttpResponse<String> response = server.send(method, path, body, token);
    assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    return RunningServer.json(response);
  }
}
