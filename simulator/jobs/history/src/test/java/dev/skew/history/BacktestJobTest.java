package dev.skew.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.history.backtest.EvaluationSettings;
import dev.skew.history.load.HistoryInputs;
import dev.skew.history.load.HistoryRequest;
import dev.skew.history.load.HistorySource;
import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.api.HttpTransport;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.monitoring.api.RemoteEndpoint;
import dev.skew.monitoring.api.ScriptedServer;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.runs.document.Printer;
import dev.skew.runs.job.OptionStyle;
import dev.skew.runs.job.TestCaller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacktestJobTest {

  @Test
  void anAlertThatResolvesWithinGroupWaitIsListedAsNotDelivered(@TempDir Path directory)
      throws IOException, BadFileException {
    String samples =
        IntStream.range(0, 20)
            .mapToObj(
                minute -> "up %d %d\n".formatted(minute == 10 ? 0 : 1, 1_700_000_000 + 60 * minute))
            .collect(Collectors.joining("", "", "# EOF\n"));
    Path rules =
        Files.writeString(
            directory.resolve("rules.yml"),
            "groups: [{name: g, rules: [{alert: Down, expr: up == 0}]}]");
    Routing routing =
        Routing.read(
            "routing.yml",
            """
        route: {receiver: pager, group_wait: 2m}
        receivers: [{name: pager, pagerduty_configs: [{routing_key: made-up}]}]
        """);
    HistoryRequest history =
        HistoryInputs.request(
            HistoryInputs.file("dump.om", samples),
            Optional.empty(),
            Optional.empty(),
            List.of(new HistoryRequest.KnownIncident("exclude", "2d..1d")),
            false,
            OptionStyle.FIELDS);
    BacktestRequest request =
        new BacktestRequest(
            dialect -> RuleFiles.read(List.of(rules), Model.DEFAULT, dialect).merged(),
            history,
            Optional.of(routing),
            Optional.empty(),
            Optional.empty());
    TestCaller caller = new TestCaller();

    BacktestReport report = BacktestJob.run(request, caller.context());

    assertThat(Printer.plainText(printer -> report.print(printer, false)))
        .contains("Down, 1 time: it resolved before a notification was due");
    assertThat(caller.messages).singleElement().asString().endsWith("is outside the range");
  }

  @ParameterizedTest
  @CsvSource({"eu, europe, elsewhere", "us, elsewhere, europe"})
  void routesSeeTheExternalLabelsOfTheProfile(String site, String receiver, String other)
      throws BadFileException {
    RuleFile rules =
        RuleFile.read(
            "rules.yml",
            "groups: [{name: g, rules: [{alert: Down, expr: up == 0}]}]",
            RuleFile.Dialect.DEFAULT);
    Routing routing =
        Routing.read(
            "routing.yml",
            """
            route: {receiver: elsewhere, routes: [{receiver: europe, matchers: [site=eu]}]}
            receivers:
              - {name: elsewhere, pagerduty_configs: [{routing_key: made-up}]}
              - {name: europe, pagerduty_configs: [{routing_key: made-up}]}
            """);
    HistoryRequest history =
        HistoryInputs.request(
            HistoryInputs.file("dump.om", "up 0 1700000000\nup 0 1700000240\n# EOF\n"),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            false,
            OptionStyle.FIELDS);
    MonitoringProfile profile =
        MonitoringProfile.read("profile.yml", "external_labels: {site: " + site + "}");
    BacktestRequest request =
        new BacktestRequest(
            dialect -> rules,
            history,
            Optional.of(routing),
            Optional.of(profile),
            Optional.empty());

    BacktestReport report = BacktestJob.run(request, new TestCaller().context());

    assertThat(Printer.plainText(printer -> report.print(printer, true)))
        .contains(receiver)
        .doesNotContain(other);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alert_relabel_configs: [{target_label: team, replacement: db}]           | databases | false
          alert_relabel_configs: [{source_labels: [job], regex: db, action: drop}] | drops it  | false
          alert_relabel_configs: []                                                | everyone  | false
          alertmanagers: [{alert_relabel_configs: [{action: drop}]}, {}]           | everyone  | true
          """)
  void notificationsFollowTheRelabelingOfTheServer(String alerting, String expected, boolean warns)
      throws IOException, BadFileException {
    RuleFile rules =
        RuleFile.read(
            "rules.yml",
            "groups: [{name: g, rules: [{alert: Down, expr: up == 0, labels: {job: db}}]}]",
            RuleFile.Dialect.DEFAULT);
    Routing routing =
        Routing.read(
            "routing.yml",
            """
            route: {receiver: everyone, routes: [{receiver: databases, matchers: [team=db]}]}
            receivers:
              - {name: everyone, pagerduty_configs: [{routing_key: made-up}]}
              - {name: databases, pagerduty_configs: [{routing_key: made-up}]}
            """);
    TestCaller caller = new TestCaller();
    try (ScriptedServer server =
        serverWith("alerting: {" + alerting + "}", caller.context().now())) {
      BacktestRequest request =
          new BacktestRequest(
              dialect -> rules,
              lastHourOf(server),
              Optional.of(routing),
              Optional.empty(),
              Optional.empty());

      BacktestReport report = BacktestJob.run(request, caller.context());

      assertThat(Printer.plainText(printer -> report.print(printer, true))).contains(expected);
      assertThat(caller.messages.toString().contains("cannot follow")).isEqualTo(warns);
    }
  }

  private static ScriptedServer serverWith(String configuration, Instant now) throws IOException {
    String values =
        IntStream.rangeClosed(-120, 0)
            .mapToObj(
                minute ->
                    "[%d,\"%d\"]"
                        .formatted(now.getEpochSecond() + 60L * minute, minute < -30 ? 1 : 0))
            .collect(Collectors.joining(","));
    String samples =
        ScriptedServer.EMPTY.replace(
            "[]", "[{\"metric\":{\"__name__\":\"up\"},\"values\":[" + values + "]}]");
    String status = "{\"status\":\"success\",\"data\":{\"yaml\":\"%s\"}}".formatted(configuration);
    return new ScriptedServer(
        exchange -> {
          boolean isConfig = exchange.getRequestURI().getPath().endsWith("status/config");
          ScriptedServer.reply(200, isConfig ? status : samples).handle(exchange);
        });
  }

  private static HistoryRequest lastHourOf(ScriptedServer server) {
    HttpTransport transport =
        new HttpTransport(
            new RemoteEndpoint("http://" + server.address()), Duration.ofMinutes(1), null);
    return HistoryInputs.request(
        new HistorySource.Server(new PrometheusClient(transport, 0, (millis, reason) -> {})),
        Optional.of("1h"),
        Optional.empty(),
        List.of(),
        false,
        OptionStyle.FIELDS);
  }

  @Test
  void theExternalLabelsOfTheServerTakePrecedence() {
    EvaluationSettings reported =
        EvaluationSettings.DEFAULT.withDefaultLabels(Labels.of("site", "us"));

    assertThat(reported.withDefaultLabels(Labels.of("site", "eu", "env", "live")).externalLabels())
        .isEqualTo(Labels.of("site", "us", "env", "live"));
  }
}
