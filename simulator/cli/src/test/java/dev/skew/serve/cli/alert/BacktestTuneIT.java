package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** History as false-positive evidence in {@code tune}. */
class BacktestTuneIT {
  private static final String SCENARIO =
      """
      name: small
      duration: 5m
      topology:
        nodes: [{ role: etcd, count: 3 }]
      timeline: [{ at: 60s, fault: chaos time jump --by +2s --nodes 1 }]
      """;
  private static final String RULES =
      """
      groups:
        - name: clocks
          rules: [{alert: Clock, expr: abs(node_ntp_offset_seconds) > 0.2, labels: {severity: critical}}]
      """;

  @Test
  void theRecommendedRuleIgnoresNoiseAndStillCatchesTheIncident(@TempDir Path directory)
      throws IOException {
    String dump =
        IntStream.rangeClosed(0, 1440)
            .mapToObj(
                minute -> "node_ntp_offset_seconds " + offsetSeconds(minute) + " " + 60 * minute)
            .collect(Collectors.joining("\n", "", "\n# EOF\n"));
    String history = "--openmetrics=" + Files.writeString(directory.resolve("dump.om"), dump);
    String incident = "--exclude=1970-01-01T10:00..1970-01-01T11:00";
    String tuned = directory.resolve("better.yml").toString();
    Terminal terminal = Terminal.real();

    Terminal.Answer tuning =
        terminal.type(
            "tune",
            Files.writeString(directory.resolve("rules.yml"), RULES).toString(),
            "--scenario=" + Files.writeString(directory.resolve("small.yaml"), SCENARIO),
            "--seeds=1..2",
            "--accept-guesses",
            "--write=" + tuned,
            history,
            incident);

    assertThat(tuning.unwrapped().out()).contains("history (3 times)");
    assertThat(terminal.type("backtest", tuned, history, incident).out())
        .contains("Clock: fired 1 time (1 in known incidents)");
  }

  /** An incident from 10:00 to 11:00, and three short excursions. */
  private static double offsetSeconds(int minute) {
    if (minute / 60 == 10) {
      return 3;
    }
    return minute % 480 / 3 == 30 ? 0.3 : 0.01;
  }
}
