package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.history.BacktestJob;
import dev.skew.history.BacktestRequest;
import dev.skew.history.PressHistory;
import dev.skew.history.episode.Answer;
import dev.skew.history.episode.Mark;
import dev.skew.history.threshold.SearchPolicy;
import dev.skew.kernel.text.JsonText;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.job.TestCaller;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backtest and a tuning give one answer on the same history. */
class HistoryPagesTest {

  private static final String INCIDENT = "2024-06-03T14:00..2024-06-03T14:40  # stuck worker";
  private static final String RULE =
      "alert: OrdersWaiting, expr: orders_waiting > 100, labels: {severity: critical}";
  private static final String RECEIVERS =
      "\nreceivers: [{name: nobody}, {name: pager, pagerduty_configs: [{routing_key: abc123, send_resolved: false}]}]";

  private final CaseFiles files;

  HistoryPagesTest(@TempDir Path directory) throws IOException {
    this.files = new CaseFiles(directory);
    files.rules("rules.yml", RULE);
    route("receiver: pager, repeat_interval: 30m", "");
  }

  private void route(String route, String inhibition) throws IOException {
    files.write(
        "routing.yml", "route: {" + route + "}\ninhibit_rules: [" + inhibition + "]" + RECEIVERS);
  }

  /** One day, in which too many orders wait between two minutes. */
  private static PressHistory waiting(int from, int until) {
    return new PressHistory()
        .with(
            "orders_waiting",
            m -> m >= PressHistory.DAY ? Double.NaN : PressHistory.isIn(m, from, until) ? 600 : 40);
  }

  private static PressHistory nineHours() {
    return waiting(60, 600);
  }

  private static PressHistory eightMinutesEarly() {
    return waiting(832, 837);
  }

  private JsonNode backtest(PressHistory history, List<String> incidents) throws IOException {
    List<Path> rules = List.of(files.file("rules.yml"));
    BacktestRequest request =
        new BacktestRequest(
            dialect -> RuleFiles.read(rules, Model.DEFAULT, dialect).merged(),
            history.request(incidents),
            Optional.of(RuleFiles.routing(files.file("routing.yml"))),
            Optional.empty(),
            Optional.empty());
    return JsonText.parse(
        JsonText.object(BacktestJob.run(request, new TestCaller().context())::writeTo));
  }

  private static List<String> results(TuneCase tuning) throws IOException {
    return tuning.report().gateResults().stream()
        .map(each -> each.subject() + ": " + (each.isMet() ? each.verdict() : each.failure()))
        .toList();
  }

  @Test
  void theGateCountsThePagesOfTheBacktest() throws IOException {
    TuneCase tuning =
        files
            .tune("rules.yml")
            .history(nineHours(), List.of())
            .routing("routing.yml")
            .require("false-pages<=30/week")
            .allowUntested();

    assertThat(backtest(nineHours(), List.of()).get("pages").asInt()).isEqualTo(18);
    assertThat(tuning.json().findValues("whole").get(0).get("falsePages").asInt()).isEqualTo(18);
    assertThat(results(tuning))
        .containsExactly(
            "false-pages<=30/week on the history: not tested, 126 per week, counting 1 undecided episode with 18 notifications; review the episodes to decide");
  }

  @Test
  void aGateRestsOnDecidedEpisodesAndCountsTheOthers() throws IOException {
    Answer noise =
        new Answer(
            "OrdersWaiting", Mark.NOISE, Labels.EMPTY, Optional.empty(), Answer.Likeness.ANY);
    TuneCase tuning = files.tune("rules.yml").routing("routing.yml").allowUntested();

    assertThat(results(tuning.history(nineHours(), List.of()).require("false-pages<=200/week")))
        .containsExactly(
            "false-pages<=200/week on the history: met, measured 0 per week, besides 1 undecided episode with 18 notifications");
    assertThat(
            results(
                tuning
                    .history(
                        nineHours().request(List.of()),
                        SearchPolicy.DEFAULT.withAnswers(List.of(noise)))
                    .require("false-pages<=30/week")))
        .containsExactly("false-pages<=30/week on the history: measured 126 per week");
  }

  @Test
  void aFiringShortlyBeforeAnIncidentBelongsToItInBothCommands() throws IOException {
    JsonNode tuning =
        files.tune("rules.yml").history(eightMinutesEarly(), List.of(INCIDENT)).json();

    assertThat(
            backtest(eightMinutesEarly(), List.of(INCIDENT))
                .at("/rules/0/firings/0/excluded")
                .asBoolean())
        .isTrue();
    assertThat(tuning.at("/history/all/caught").asInt()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"P1, true", "major, true", "warning, false"})
  void withoutARoutingAnUrgentOrOwnSeverityPages(String severity, boolean pages)
      throws IOException {
    files.rules("rules.yml", RULE.replace("critical", severity));

    assertThat(
            files
                .tune("rules.yml")
                .history(eightMinutesEarly(), List.of(INCIDENT))
                .require("page-recall>=1")
                .report()
                .isMet())
        .isEqualTo(pages);
  }

  @ParameterizedTest
  @CsvSource({"P1, true", "major, false"})
  void besideACriticalAlertOnlyAnUrgentSeverityPages(String severity, boolean pages)
      throws IOException {
    files.rules(
        "rules.yml",
        RULE.replace("critical", severity),
        "alert: OrdersStuck, expr: orders_waiting > 5000, labels: {severity: critical, team: shop}");

    assertThat(
            files
                .tune("rules.yml")
                .history(eightMinutesEarly(), List.of(INCIDENT))
                .require("page-recall>=1")
                .report()
                .isMet())
        .isEqualTo(pages);
  }

  @Test
  void aRequirementOnPresumedPagesComesWithThePresumption() throws IOException {
    files.rules("own.yml", RULE.replace("critical", "major"));

    assertThat(files.tune("own.yml").require("page-recall>=1").job().request().notes())
        .containsExactly(DefaultRouting.PRESUMPTION);
    assertThat(files.tune("own.yml").require("recall>=1").job().request().notes()).isEmpty();
    assertThat(files.tune("rules.yml").require("page-recall>=1").job().request().notes()).isEmpty();
  }

  @Test
  void anAlertWithoutTheNamespaceOfAnAlertmanagerConfigPagesNobody() throws IOException {
    files.write(
        "amc.yml",
        """
    apiVersion: monitoring.coreos.com/v1alpha1
    kind: AlertmanagerConfig
    metadata: { name: orders, namespace: shop }
    spec:
      route: { receiver: pager }
      receivers: [{ name: pager, pagerdutyConfigs: [{ routingKey: { name: pager, key: key } }] }]
    """);

    assertThat(
            results(
                files
                    .tune("rules.yml")
                    .history(eightMinutesEarly(), List.of(INCIDENT))
                    .routing("amc.yml")
                    .require("page-recall>=1")))
        .first()
        .asString()
        .contains("measured 0 %", "missed the incident of");
  }

  @Test
  void aRuleIsNotNoisyWhileAnotherAlertInhibitsIt() throws IOException {
    files.rules("rules.yml", RULE, "alert: Import, expr: orders_waiting > 50");
    route(
        "receiver: pager, routes: [{receiver: nobody, matchers: [alertname=Import]}]",
        "{source_matchers: [alertname=Import], target_matchers: [severity=critical]}");
    JsonNode tuning =
        files.tune("rules.yml").history(nineHours(), List.of()).routing("routing.yml").json();

    assertThat(backtest(nineHours(), List.of()).at("/undelivered/0/reason").asText())
        .contains("inhibited by Import");
    assertThat(tuning.at("/rules/0/history/whole/falsePages").asText()).isEqualTo("0");
  }

  @Test
  void aRoutingThatDropsTheAlertDoesNotPassAGateOnFalsePages() throws IOException {
    route("receiver: nobody", "");
    TuneCase tuning =
        files
            .tune("rules.yml")
            .history(nineHours(), List.of())
            .routing("routing.yml")
            .require("false-pages<=1/week")
            .allowUntested();

    assertThat(results(tuning))
        .last()
        .asString()
        .startsWith("alert delivery: measured 1 undelivered; OrdersWaiting: ");
    assertThat(tuning.allowUndelivered().report().isMet()).isTrue();
  }

  @Test
  void anInformationalAlertMayBeDropped() throws IOException {
    files.rules("rules.yml", RULE.replace("critical", "info"));
    route("receiver: nobody", "");

    assertThat(
            files
                .tune("rules.yml")
                .history(nineHours(), List.of())
                .routing("routing.yml")
                .require("false-pages<=1/week")
                .allowUntested()
                .report()
                .isMet())
        .isTrue();
  }

  @Test
  void precisionCountsTheCaughtIncidentsAmongAllPages() throws IOException {
    TuneCase tuning =
        files
            .tune("rules.yml")
            .history(
                new PressHistory()
                    .with(
                        "orders_waiting",
                        m -> PressHistory.isIn(m, 840, 940) ? 600 : m % 2000 < 5 ? 150 : 40),
                List.of(INCIDENT))
            .routing("routing.yml")
            .require("precision>=0.1,precision>=0.4,p95-delay<=30s");

    assertThat(results(tuning))
        .containsExactly(
            "precision>=0.1 on the history: met, measured 1 of 6",
            "precision>=0.4 on the history: measured 1 of 6",
            "p95-delay<=30s for the recorded incidents: met, measured 0:30");
  }

  @Test
  void recallIsNotTestedWithoutAnIncident() throws IOException {
    assertThat(
            results(
                files
                    .tune("rules.yml")
                    .history(nineHours(), List.of())
                    .require("recall>=1")
                    .allowUntested()))
        .containsExactly("recall>=1: not tested, no incident is listed for the history");
  }

  @Test
  void aRuleWithoutDataFailsTheGateUnlessThatIsAllowed() throws IOException {
    files.rules("rules.yml", RULE, "alert: Lost, expr: orders_lost > 1");
    TuneCase tuning =
        files
            .tune("rules.yml")
            .history(eightMinutesEarly(), List.of(INCIDENT))
            .require("recall>=1");

    assertThat(results(tuning))
        .last()
        .asString()
        .startsWith("rule coverage: not tested, 1 rule; Lost: ");
    assertThat(tuning.allowUntested().report().isMet()).isTrue();
  }
}
