package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.WrappedText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TuneWatchIT {

  private static final String SYSTEM =
      """
      name: site
      duration: 3m
      topology: { nodes: [{ role: service, service: web }] }
      services: { graph: [{ name: web, runtime: none }] }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      monitoring: { metrics: [prometheus] }
      """;

  private static final String RULES =
      """
      groups:
        - name: site
          rules:
            - alert: Errors
              expr: sum(rate(http_requests_total{code=~"5.."}[2m])) > %s
              labels: { severity: critical }
      """;

  private static final String ROUTING_TO_NOBODY =
      """
      route: { receiver: pager }
      receivers: [{ name: pager }]
      """;

  @TempDir private Path directory = Path.of("");

  @Test
  void eachSavedFileGivesWhatHasChanged() throws Exception {
    write("scenario.yaml", SYSTEM);
    write("rules.yml", RULES.formatted("0.5"));
    Terminal terminal = Terminal.real().in(directory).cachingIn(directory.resolve(".cache"));
    Path page = directory.resolve("map.html");
    CompletableFuture<Answer> watch =
        CompletableFuture.supplyAsync(
            () ->
                terminal.type(
                    "tune",
                    "--watch",
                    "--faults=app-outage-web",
                    "--routine=off",
                    "--report=" + page));
    try {
      awaitRound(terminal, 1);
      String firstPage = Files.readString(page);

      write("rules.yml", RULES.formatted("500"));
      awaitRound(terminal, 2);
      assertThat(WrappedText.joined(terminal.outputSoFar()))
          .containsPattern("web.*: 100 % fail; .* Before: .*Errors pages.*app-outage-web");
      assertThat(Files.readString(page)).isNotEqualTo(firstPage);

      write("rules.yml", RULES.formatted("(500"));
      awaitRound(terminal, 3);
      assertThat(terminal.outputSoFar()).contains("rules.yml:5");

      write("rules.yml", RULES.formatted("600"));
      awaitRound(terminal, 4);
      assertThat(terminal.outputSoFar()).contains("No result has changed");

      write("alertmanager.yml", ROUTING_TO_NOBODY);
      awaitRound(terminal, 5);
      assertThat(terminal.outputSoFar()).containsPattern("New at .*alertmanager.yml");
    } finally {
      terminal.interrupt();
    }

    assertThat(watch.get(1, TimeUnit.MINUTES).exitCode()).isEqualTo(ExitCode.INTERRUPTED);
  }

  @Test
  void optionsThatDoNotFitAreRefused() throws IOException {
    write("scenario.yaml", SYSTEM);
    write("rules.yml", RULES.formatted("0.5"));
    Terminal terminal = Terminal.real().in(directory);

    assertThat(terminal.type("tune", "--watch", "--format=json").err())
        .contains("--watch prints changes");
    assertThat(terminal.type("tune", "--watch", directory.resolve("rules.yml").toString()).err())
        .contains("add --system");
  }

  private static void awaitRound(Terminal terminal, int rounds) {
    Poll.until(() -> terminal.outputSoFar().split("watching for changes", -1).length > rounds);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }
}
