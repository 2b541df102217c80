package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigException;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People in the shell and people at the checklist see each other's ticks. */
class RunbookEndpointsTest {

  private static final String OWN =
      """
      runbook: own
      symptom: writes must stop
      steps:
      - { do: Freeze, run: chaos writes freeze, done: { did: chaos writes freeze } }
      - { do: Tell somebody }
      """;

  @Test
  void whatIsDoneInTheShellIsTickedForEverybody(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("own.yml"), OWN);
    try (RunningServer server =
        new RunningServer(folder.resolve("data"), "runbooks = \"" + folder + "\"")) {
      Rehearsal drill = Rehearsal.of(server, 10, true);
      String own = drill.path() + "/runbooks/own";
      assertThat(states(server.ask("GET", own, "", drill.onCall()))).isEqualTo("next open");

      server.ask(
          "POST", drill.path() + "/shell", "{\"line\": \"chaos writes freeze\"}", drill.onCall());
      assertThat(states(server.ask("GET", own, "", drill.trainer()))).isEqualTo("done next");

      assertThat(states(server.ask("POST", own + "/steps/2", "", drill.onCall())))
          .isEqualTo("done done");
      assertThat(
              server
                  .ask(
                      "POST",
                      drill.path() + "/shell",
                      "{\"line\": \"runbook own\"}",
                      drill.onCall())
                  .body())
          .contains("[x]  1  Freeze", "[x]  2  Tell somebody");

      HttpResponse<String> missing = server.ask("POST", own + "/steps/3", "", drill.onCall());
      assertThat(missing.statusCode()).isEqualTo(404);
      assertThat(missing.body())
          .contains("own: step must be 1 to 2, or 0 to reset progress, got 3");
      assertThat(server.ask("GET", own + "n", "", drill.onCall()).body())
          .contains("unknown runbook 'ownn'; did you mean own?");
    }
  }

  private static String states(HttpResponse<String> checklist) {
    JsonNode steps = RunningServer.json(checklist).get("steps");
    return String.join(" ", steps.findValuesAsText("state"));
  }

  @Test
  void aServerDoesNotStartWithRunbooksThatCannotBeRead(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("own.yml"), OWN.replace("run: chaos", "run: chaso"));

    assertThatThrownBy(() -> RunbookFolder.read(folder.toString()))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(
            "own.yml:4:22: steps[0].run: is not a valid shell command: unknown command");
  }
}
