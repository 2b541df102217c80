package dev.skew.serve.http.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reference responders of shop drills win in a real shell, with the real kubectl. */
@Tag("soak")
class RealToolsDrillIT {

  /** The drill's own shell only skips ahead and takes the claim. */
  private static final String START =
      """
      drill() { curl -sf "$SANDBOX/shell" -d "{\\"line\\": \\"$*\\"}"; }
      claim() { drill claim "$@" >/dev/null; }
      mkdir manifests
      for service in $(kubectl get services -o name); do
        curl -sf "$SANDBOX/kubernetes/manifests" | kubectl create --dry-run=client -f - -o json |
          jq "select(.kind == \\"Service\\" and .metadata.name == \\"${service#*/}\\")" >"manifests/service-${service#*/}.yaml"
      done
      for _ in 1 2 3 4 5; do
        drill wait >/dev/null
        promtool query instant "$SANDBOX/prometheus" 'ALERTS{alertstate="firing", severity="page"}' | grep alertname && break
      done
      """;

  @ParameterizedTest
  @ValueSource(strings = {"deploy-outage", "checkout-errors", "cart-errors"})
  void aDrillIsWon(String drill, @TempDir Path directory) throws Exception {
    ClientShell.require("kubectl");
    try (RunningServer server = new RunningServer(directory, "")) {
      JsonNode attempt =
          server.post(
              "/api/course/attempts",
              "{\"trainee\": \"ann\", \"drill\": \"%s\", \"seed\": 1}".formatted(drill));
      String sandbox = "/api/sandboxes/" + attempt.get("id").asText();
      ClientShell shell = ClientShell.open(directory.resolve("home"), server.uri(sandbox), "shop");

      ShellAnswer page = shell.run(START);
      ShellAnswer response =
          shell.run(Files.readString(Checkout.path("scenarios/course", drill + ".sh")));
      JsonNode score = RunningServer.json(shell.run("drill finish").out()).path("score");

      assertThat(page.out()).as(page.err()).contains("alertname");
      assertThat(score.path("medal").asText())
          .as("%s%n%s", response.text(), score)
          .isEqualTo("gold");
    }
  }
}
