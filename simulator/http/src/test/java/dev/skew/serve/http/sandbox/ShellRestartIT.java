package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Poll;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A restart keeps what was done in a shell, or the next reply says what is lost. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ShellRestartIT {

  private RunningServer server;
  private String drill;
  private String token;
  private String paused;
  private String database;
  private JsonNode unfinishedSql;
  private JsonNode runbook;
  private JsonNode overLimit;
  private JsonNode longNames;

  @BeforeAll
  void workAndRestart(@TempDir Path directory) {
    try (RunningServer first = new RunningServer(directory, "")) {
      server = first;
      JsonNode attempt =
          server.post(
              "/api/course/attempts",
              JsonText.of(Map.of("drill", "member-down", "step", "15s", "seed", 1)));
      drill = "/api/sandboxes/" + attempt.get("id").asText();
      token = attempt.get("token").asText();
      awaitDrill();
      List.of("wait", "ssh etcd-0 systemctl status etcd", "echo notes > notes.txt", "ssh etcd-0")
          .forEach(this::inDrill);
      runbook = server.get(drill + "/runbooks/member-down");

      paused = "/api/sandboxes/" + server.sandboxAt("plain-cluster", 5, "").get("id").asText();
      database =
          "/api/sandboxes/" + server.sandboxAt("postgres/lock-queue", 15, "").get("id").asText();
      inDatabase("psql -h postgres-0");
      unfinishedSql = inDatabase("select 1");
      overLimit =
          type("large", "for i in 1 2; do seq 100000 >> /tmp/large; done; echo kept > small");
      type("names", "x".repeat(50_001) + "=1");
      longNames = type("names", "short=kept; alias %s=true".formatted("a".repeat(50_001)));
      type("left", "x=1; exit");
      type("text", "x=😀; y=${x:0:1}");
      server.post(
          paused + "/shell",
          JsonText.of(Map.of("line", "x=1; sleep 5; x=2", "session", "busy", "interactive", true)));
    }
    server = new RunningServer(directory, "");
    awaitDrill();
  }

  /** Requests get 503 while the drill is prepared or replayed. */
  private void awaitDrill() {
    Poll.until(() -> server.send("GET", drill + "/runbooks", "", "").statusCode() == 200);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private JsonNode inDatabase(String line) {
    return server.post(
        database + "/shell",
        JsonText.of(Map.of("line", line, "session", "sql", "interactive", true)));
  }

  @Test
  void anInteractiveProgramEndsAndTheReplySaysSo() {
    assertThat(unfinishedSql.get("prompt").asText()).isEqualTo("app-# ");
    assertThat(unfinishedSql.has("incomplete")).isFalse();

    Poll.until(() -> server.send("GET", database + "/runbooks", "", "").statusCode() == 200);
    JsonNode reply = inDatabase("");
    assertThat(reply.get("err").asText()).contains("restored without psql, which has ended");
    assertThat(reply.get("prompt").asText()).isEqualTo("oncall@skew:~$ ");
  }

  private JsonNode inDrill(String line) {
    JsonNode reply =
        RunningServer.json(
            server.send(
                "POST",
                drill + "/shell",
                JsonText.of(Map.of("line", line, "session", "s")),
                token));
    assertThat(reply.has("prompt")).as(reply.toString()).isTrue();
    return reply;
  }

  private JsonNode type(String session, String line) {
    return server.post(paused + "/shell", JsonText.of(Map.of("line", line, "session", session)));
  }

  @Test
  void keepsTicksFilesLoginsAndHistory() {
    assertThat(runbook.at("/steps/0/state").asText()).as(runbook.toString()).isEqualTo("done");
    assertThat(server.get(drill + "/runbooks/member-down")).isEqualTo(runbook);
    JsonNode reply = inDrill("history");
    assertThat(reply.get("out").asText()).contains("1  wait", "4  ssh etcd-0");
    assertThat(reply.get("prompt").asText()).isEqualTo("oncall@etcd-0:~$ ");
    assertThat(reply.get("err").asText()).isEmpty();
    assertThat(reply.get("notices")).isEmpty();
    inDrill("exit");
    assertThat(inDrill("cat notes.txt").get("out").asText()).isEqualTo("notes\n");
  }

  @Test
  void keepsTextOutsideTheBasicPlane() {
    assertThat(type("text", "echo $x").get("out").asText()).isEqualTo("😀\n");
  }

  @Test
  void namesWhatExceedsTheLimit() {
    assertThat(overLimit.get("err").asText()).contains("1 MB", "would lose file /tmp/large");
    JsonNode reply = type("large", "cat small");
    assertThat(reply.get("out").asText()).isEqualTo("kept\n");
    assertThat(reply.get("err").asText()).contains("restored without file /tmp/large");
    assertThat(type("large", "true").get("err").asText()).isEmpty();
  }

  @Test
  void omitsNamesThatTheJournalCouldNotRead() {
    assertThat(longNames.get("err").asText())
        .contains("10 kB of a name", "would lose alias aaa", "variable xxx")
        .hasSizeLessThan(1_000);
    JsonNode reply = type("names", "echo $short");
    assertThat(reply.get("out").asText()).isEqualTo("kept\n");
    assertThat(reply.get("err").asText()).contains("restored without alias aaa");
  }

  @Test
  void continuesAfterExit() {
    assertThat(type("left", "echo $x").get("left").asBoolean()).isFalse();
    assertThat(type("left", "exit").get("left").asBoolean()).isTrue();
    JsonNode reply = type("left", "echo $x");
    assertThat(reply.get("out").asText()).isEqualTo("1\n");
    assertThat(reply.get("left").asBoolean()).isFalse();
  }

  @Test
  void reportsAnInterruptedLine() {
    JsonNode reply = server.post(paused + "/shell/continue", "{\"session\": \"busy\"}");
    assertThat(reply.get("err").asText()).contains("its last line was interrupted");
    assertThat(reply.get("exitCode").asInt()).isEqualTo(130);
    assertThat(type("busy", "echo $x").get("out").asText()).isEqualTo("1\n");
  }
}
