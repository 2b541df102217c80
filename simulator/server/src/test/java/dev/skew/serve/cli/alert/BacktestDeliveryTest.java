package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BacktestDeliveryTest {
  @Test
  void alertThatResolvesWithinGroupWaitIsListedAsNotDelivered(@TempDir Path directory)
      throws IOException {
    StringBuilder samples = new StringBuilder();
    for (int minute = 0; minute < 20; minute++) {
      samples.append("up " + (minute == 10 ? 0 : 1) + " " + (1_700_000_000 + 60 * minute) + "\n");
    }
    Path dump = Files.writeString(directory.resolve("dump.om"), samples + "# EOF\n");
    Path rules =
        Files.writeString(
            directory.resolve("rules.yml"),
            "groups: [{name: g, rules: [{alert: Down, expr: up == 0}]}]");
    Path routing =
        Files.writeString(
            directory.resolve("routing.yml"),
            """
            route: {receiver: pager, group_wait: 2m}
            receivers: [{name: pager, webhook_configs: [{url: 'http://127.0.0.1/'}]}]
            """);

    Terminal.Answer answer =
        Terminal.real()
            .type("backtest", rules.toString(), "--openmetrics=" + dump, "--routing=" + routing);

    assertThat(answer.out()).contains("Down, 1 time: it resolved before a notification was due");
  }
}
