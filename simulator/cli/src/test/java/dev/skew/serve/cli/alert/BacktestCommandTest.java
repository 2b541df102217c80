package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.history.load.HistoryFiles;
import dev.skew.monitoring.api.ScriptedServer;
import dev.skew.runs.job.MemoryLimit;
import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacktestCommandTest {
  private static final long START_SECONDS = Instant.parse("2026-11-02T00:00:00Z").getEpochSecond();

  private final Path directory;
  private final String rules;
  private final String dump;

  BacktestCommandTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    rules =
        write(
            "rules.yml",
            """
        groups:
          - name: queues
            rules:
              - {alert: QueueFull, expr: depth > 5, for: 2m, labels: {severity: critical}}
              - {alert: QueueLong, expr: depth > 3, labels: {severity: info}}
              - {alert: QueueHuge, expr: depth > 50}
              - {alert: DiskFull, expr: disk_used > 0.9}
        """);
    dump =
        write(
            "dump.om",
            IntStream.rangeClosed(0, 120)
                .mapToObj(
                    minute ->
                        "depth{queue=\"mail\"} "
                            + (minute / 30 == 1 ? 9 : 1)
                            + " "
                            + (START_SECONDS + 60L * minute))
                .collect(Collectors.joining("\n", "", "\n# EOF\n")));
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private Terminal.Answer backtest(String... options) {
    return Terminal.real()
        .type(
            Stream.concat(Stream.of("backtest", rules, "--openmetrics", dump), Stream.of(options))
                .toArray(String[]::new));
  }

  @Test
  void plotsAndListsFiringIntervals() {
    Terminal.Answer answer = backtest();

    assertThat(answer.exitCode()).isZero();
    assertThat(answer.out())
        .containsPattern("QueueFull +─+▒+█+─+ +fired 1 time")
        .containsPattern("DiskFull +·+ +not tested")
        .contains(
            "2026-11-02 00:32:00 to 2026-11-02 01:00:00  28m",
            "no data for disk_used",
            "2 fired, 1 did not fire, 1 not tested");
  }

  @Test
  void listsNotificationsAndExplainsUndeliveredAlerts() throws IOException {
    String routing =
        write(
            "alertmanager.yml",
            """
        route:
          receiver: blackhole
          routes: [{receiver: pager, matchers: [severity=critical]}]
        receivers:
          - name: blackhole
          - {name: pager, webhook_configs: [{url: 'http://localhost/hook'}]}
        """);

    assertThat(backtest("--routing", routing).out())
        .contains(
            "would have sent 1 page.",
            "2 notifications to pager",
            "00:32:30  firing    QueueFull",
            "QueueLong, 1 time: receiver \"blackhole\" has no integration");
    JsonNode json =
        new ObjectMapper().readTree(backtest("--routing", routing, "--format", "json").out());
    assertThat(json.at("/notifications/0/at").asText()).isEqualTo("2026-11-02T00:32:30Z");
    assertThat(json.at("/undelivered/0/alert").asText()).isEqualTo("QueueLong");
  }

  @Test
  void aHistoryOfOnlyIncidentsSaysNothingAboutNoise() throws IOException {
    write("rules.yml", "groups: [{name: a, rules: [{alert: Always, expr: depth > 0}]}]");

    assertThat(backtest("--exclude=2026-11-01T00:00..2026-11-03T00:00").out())
        .contains("Choose another period")
        .doesNotContain("No noise");
  }

  @Test
  void appliesTheProfileAndTheKnownIncidents() throws IOException {
    String profile = write("profile.yml", "promql_mode: 2\nevaluation_interval: 30s\n");
    String incidents =
        write("incidents.txt", "# mail outage\r\n2026-11-02 00:25 .. 2026-11-02 01:00\r\n");

    JsonNode json =
        new ObjectMapper()
            .readTree(
                backtest("--profile", profile, "--exclude-file", incidents, "--format", "json")
                    .out());

    assertThat(json.at("/promqlMode").asInt()).isEqualTo(2);
    assertThat(json.at("/rules/0/intervalSeconds").asInt()).isEqualTo(30);
    assertThat(json.at("/rules/0/firings/0/excluded").asBoolean()).isTrue();
    assertThat(json.at("/rules/3/status").asText()).isEqualTo("not-tested");
  }

  @Test
  void failsIfNoRuleCouldBeTested() throws IOException {
    write("dump.om", "other 1 0\nother 1 60\n# EOF\n");

    assertThat(backtest().exitCode()).isEqualTo(1);
  }

  @Test
  void aPartialResponseIsNotEvidenceOfSilence() throws IOException {
    String values =
        IntStream.rangeClosed(-60, 60)
            .mapToObj(minute -> "[" + (1_700_000_000 + 60 * minute) + ",\"1\"]")
            .collect(Collectors.joining(","));
    String body =
        """
        {"status": "success", "warnings": ["store unavailable"], "data": {"resultType": "matrix",
         "result": [{"metric": {"__name__": "depth"}, "values": [%s]}]}}
        """
            .formatted(values);
    try (ScriptedServer server = new ScriptedServer(ScriptedServer.reply(200, body))) {
      Terminal.Answer answer =
          Terminal.real()
              .interactive()
              .type(
                  "backtest",
                  rules,
                  "--prometheus=http://" + server.address(),
                  "--from=1700000000",
                  "--to=1700003600");

      assertThat(answer.exitCode()).isEqualTo(1);
      assertThat(answer.out()).contains("Possibly incomplete data", "4 not tested");
      assertThat(answer.err()).contains("loading selector 1 of", "store unavailable");
    }
  }

  @Test
  void aLongDownloadShowsProgressInALog() throws IOException {
    try (ScriptedServer server =
        new ScriptedServer(ScriptedServer.reply(200, ScriptedServer.EMPTY))) {
      Terminal.Answer answer =
          Terminal.real()
              .type("backtest", rules, "--prometheus=http://" + server.address(), "--from=3d");

      assertThat(answer.err().lines()).anyMatch(line -> line.startsWith("loading selector"));
    }
  }

  @Test
  void readingAFileStopsAtTheMemoryLimit() {
    assertThatThrownBy(() -> HistoryFiles.of(List.of(Path.of(dump))).read(new MemoryLimit(100, 0)))
        .hasMessageContaining("memory limit");
  }

  @ParameterizedTest
  @CsvSource({
    "--from=yesterday, is not a valid time",
    "--from=2026-02-30, is not a valid time",
    "--from=2027-01-01, choose --from and --to within",
    "--exclude=2026-11-02, expected FROM..TO",
    "--exclude=1h..2h, the start must be before the end",
    "--interval=0s, expected a duration",
    "--interval=1ms, use a shorter range",
    "--user=ann, require --prometheus"
  })
  void rejectsInvalidOptions(String option, String message) {
    Terminal.Answer answer = backtest(option);

    assertThat(answer.exitCode()).isEqualTo(2);
    assertThat(answer.err()).contains(message);
  }
}
