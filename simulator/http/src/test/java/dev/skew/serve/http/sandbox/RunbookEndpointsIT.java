package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigException;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.SandboxFixture;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell and the checklist API share their progress. */
class RunbookEndpointsIT {

  private static final String CUSTOM_RUNBOOK =
      """
      runbook: own
      symptom: writes must stop
      steps:
      - { do: Freeze, run: chaos writes freeze, done: { did: chaos writes freeze } }
      - { do: Tell somebody }
      """;

  @Test
  void shellCommandsCompleteStepsForAllRoles(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("own.yml"), CUSTOM_RUNBOOK);
    try (RunningServer server =
        new RunningServer(directory.resolve("data"), "runbooks = \"" + directory + "\"")) {
      SandboxFixture drill = SandboxFixture.of(server, 10, true);
      String runbook = drill.path() + "/runbooks/own";
      assertThat(states(server.send("GET", runbook, "", drill.onCall()))).isEqualTo("next open");

      server.send(
          "POST", drill.path() + "/shell", "{\"line\": \"chaos writes freeze\"}", drill.onCall());
      assertThat(states(server.send("GET", runbook, "", drill.trainer()))).isEqualTo("done next");

      assertThat(states(server.send("POST", runbook + "/steps/2", "", drill.onCall())))
          .isEqualTo("done done");
      assertThat(
              server
                  .send(
                      "POST",
                      drill.path() + "/shell",
                      "{\"line\": \"runbook own\"}",
                      drill.onCall())
                  .body())
          .contains("[x]  1  Freeze", "[x]  2  Tell somebody");

      HttpResponse<String> missing = server.send("POST", runbook + "/steps/3", "", drill.onCall());
      assertThat(missing.statusCode()).isEqualTo(404);
      assertThat(missing.body())
          .contains("own: step must be 1 to 2, or 0 to reset progress, got 3");
      assertThat(server.send("GET", runbook + "n", "", drill.onCall()).body())
          .contains("unknown runbook 'ownn'; did you mean own?");
    }
  }

  private static String states(HttpResponse<String> checklist) {
    JsonNode steps = RunningServer.json(checklist).get("steps");
    return String.join(" ", steps.findValuesAsText("state"));
  }

  @Test
  void invalidRunbooksPreventStartup(@TempDir Path directory) throws IOException {
    Files.writeString(
        directory.resolve("own.yml"), CUSTOM_RUNBOOK.replace("run: chaos", "run: chaso"));

    assertThatThrownBy(() -> RunbookDirectory.read(directory.toString()))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(
            "own.yml:4:22: steps[0].run: is not a valid shell command: unknown command");
  }
}
