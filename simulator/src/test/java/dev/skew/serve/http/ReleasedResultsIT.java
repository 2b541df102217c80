package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.Terminal;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release 1.2.0 stored results without their debriefs, in journal 7 and in progress files. */
class ReleasedResultsIT {

  private static final ReleaseFixture RELEASE = new ReleaseFixture("d318cc39");
  private static final String TRAINEE = "trainee-2";
  private static final String ATTEMPTS = "/api/course/trainees/" + TRAINEE + "/attempts/";

  private final JsonNode manifest = RELEASE.json("manifest.json");
  private final String token = manifest.at("/serve/token").asText();

  @Test
  void aMigratedJournalSaysThatOldResultsHaveNoDebriefAndStoresNewOnes(@TempDir Path data)
      throws IOException {
    RELEASE.copyJournal(data);
    String settings = "limits.attempt-time = 36500d, http.token = " + token;
    try (TeamServer server =
        new TeamServer(new RunningServer(data, settings, RELEASE.course(manifest)))) {
      JsonNode listed =
          server.get(token, "/api/course/readiness/" + TRAINEE).at("/people/0/attempts/0");
      JsonNode old = server.get(token, ATTEMPTS + listed.at("/attempt/id").asText());
      String sandbox = "/sandboxes/" + old.get("sandbox").asText() + "/drill";

      assertThat(listed.get("hasDebrief").asBoolean()).isFalse();
      assertThat(old.get("attempt")).isEqualTo(listed.get("attempt"));
      assertThat(old.has("debrief")).isFalse();
      assertThat(server.get(token, "/api" + sandbox + "/score").get("medal"))
          .isEqualTo(old.at("/attempt/medal"));
      assertThat(lastDebrief(server).err()).contains("has no stored debrief", sandbox);

      String fresh = ATTEMPTS + playAndDelete(server);

      Poll.until(() -> server.get(token, fresh).path("complete").asBoolean());
      assertThat(lastDebrief(server).out()).contains("Debrief: ", "Result: fail", "/debrief?");
    }
  }

  private String playAndDelete(TeamServer server) {
    String request = "{'trainee': '" + TRAINEE + "', 'step': '1s'}";
    JsonNode started = server.call(token, "POST /api/course/attempts", request);
    String sandbox = TeamServer.path(started);
    server.call(started.get("token").asText(), "POST " + sandbox + "/shell", "{'line': 'finish'}");
    server.call(token, "DELETE " + sandbox, "");
    return started.get("id").asText();
  }

  private Terminal.Answer lastDebrief(TeamServer server) {
    String url = server.server().uri("").toString();
    return Terminal.real()
        .type(
            "train", "--debrief", "last", "--trainee", TRAINEE, "--server", url, "--token", token);
  }

  @Test
  void anOldProgressFileSaysThatItsResultsHaveNoDebrief(@TempDir Path directory)
      throws IOException {
    Path copy = Files.copy(RELEASE.file("progress.jsonl"), directory.resolve("progress.jsonl"));
    String trainee = RunningServer.json(Files.readAllLines(copy).get(0)).get("trainee").asText();

    Terminal.Answer answer =
        Terminal.real()
            .type(
                "train", "--debrief", "last", "--trainee", trainee, "--progress", copy.toString());

    assertThat(answer.err()).contains("has no stored debrief", "--seed");
    assertThat(answer.exitCode()).isEqualTo(2);
    assertThat(copy).hasSameBinaryContentAs(RELEASE.file("progress.jsonl"));
  }
}
