package dev.skew.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.history.backtest.EvaluationSettings;
import dev.skew.history.load.HistoryInputs;
import dev.skew.history.load.HistoryRequest;
import dev.skew.kernel.text.BadFileException;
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

  @Test
  void theExternalLabelsOfTheServerTakePrecedence() {
    EvaluationSettings reported =
        EvaluationSettings.DEFAULT.withDefaultLabels(Labels.of("site", "us"));

    assertThat(reported.withDefaultLabels(Labels.of("site", "eu", "env", "live")).externalLabels())
        .isEqualTo(Labels.of("site", "us", "env", "live"));
  }
}
