package dev.skew.conformance;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.kubernetes.ClientShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The real kubectl gives the same facts against Skew's API as against a real cluster. */
@Tag("soak")
class RealKubectlIT {

  /** The clock runs only while a command waits, so that a busy machine changes no fact. */
  private static final String FUNCTIONS =
      """
      post() { curl -sf "$SANDBOX/$1" -d "$2" >/dev/null; }
      state() { curl -sf "$SANDBOX" | jq -r ".$1"; }
      date() { command date -d "$(state date)" "$@"; }
      chaos() { post commands "{\\"command\\": \\"chaos $*\\"}"; }
      sleep() {
        post clock "{\\"action\\": \\"step\\", \\"by\\": \\"$1s\\"}"
        until [ "$(state state)" = paused ]; do command sleep 0.05; done
      }
      # kubectl 1.34 waits forever if a StatefulSet replaces the pod before the watch has started.
      delete_pod() {
        : >requests.log
        command kubectl "$@" -v=6 2>requests.log &
        while kill -0 $! 2>/dev/null && ! grep -q watch=true requests.log; do command sleep 0.05; done
        post clock '{"speed": 1}'
        wait $!
        local status=$?
        post clock '{"speed": 0}'
        grep -v '^I[0-9]' requests.log >&2
        return $status
      }
      kubectl() {
        case "$1 $2" in
          'delete pod') delete_pod "$@" ;;
          wait* | drain* | delete* | 'rollout status')
            post clock '{"speed": 1}'
            command kubectl "$@"
            local status=$?
            post clock '{"speed": 0}'
            return $status ;;
          *) command kubectl "$@" ;;
        esac
      }
      """;

  private record Client(ClientShell shell) implements Side {
    @Override
    public ShellAnswer run(String command) throws IOException, InterruptedException {
      return shell.run(command);
    }

    @Override
    public void close() {}
  }

  static List<Transcript> transcripts() throws IOException {
    return Transcript.selected().stream()
        .filter(each -> each.system().equals("kubernetes"))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("transcripts")
  void skewProducesTheRecordedFacts(Transcript transcript, @TempDir Path directory)
      throws Exception {
    ClientShell.require("kubectl");
    String scenario = Files.readString(transcript.scenarioFile());
    try (RunningServer server = new RunningServer(directory, "")) {
      String id =
          server
              .post("/api/sandboxes", JsonText.of(Map.of("scenario", scenario, "speed", 0)))
              .get("id")
              .asText();
      ClientShell shell =
          ClientShell.open(directory.resolve("home"), server.uri("/api/sandboxes/" + id), "shop");
      shell.run(FUNCTIONS + "sleep " + Side.WARM_UP.toSeconds());

      List<List<String>> facts = transcript.play(new Client(shell), "kubectl");

      // Where the simulated kubectl differs, the real one can give the recorded facts.
      transcript.verify(
          step ->
              facts.get(transcript.steps().indexOf(step)).equals(step.recorded())
                  ? step.recorded()
                  : step.simulated(),
          facts);
    }
  }
}
