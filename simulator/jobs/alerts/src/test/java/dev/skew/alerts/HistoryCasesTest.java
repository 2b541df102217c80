package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NumericNode;
import dev.skew.history.PressHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of a printing press, whose metrics Skew does not simulate, on six days of history. */
class HistoryCasesTest {

  private static CaseFiles files;
  private static JsonNode report;

  @BeforeAll
  static void tune(@TempDir Path directory) throws IOException {
    files = new CaseFiles(directory);
    report =
        files
            .tune("history-press.yml")
            .history(PressHistory.press(), PressHistory.INCIDENTS)
            .json();
  }

  private static JsonNode rule(String name) {
    return report
        .get("rules")
        .valueStream()
        .filter(each -> each.get("name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
MissesIncidents | missed            | 0 of 2 incidents, no false notification; the value rose from about 45 to 600
AlreadyFiring   | noisy             | 0 of 2 incidents, 12 false pages
OneUnlisted     | noisy             | 2 of 2 incidents after 1m, 24 false pages (28 a week), 1 undecided episode
OneLabel        | noisy             | its noise is on step="archive"
EveryNight      | noisy             | its noise is every day, beginning between 00:00 and 00:30 UTC
WrongValue      | cannot-fire       | the history has press_tray_sheets with tray="large_format"
Vanished        | cannot-fire       | press_ink_percent has been gone for the last 12h
BadJoin         | fails-to-evaluate | many-to-many matching not allowed
PlateWorn       | undecided         | ALERTS shows 24 firings of about 4m
""")
  void everyRuleGetsAVerdict(String name, String verdict, String reason) {
    assertThat(rule(name).get("verdict").asText()).isEqualTo(verdict);
    assertThat(rule(name).get("reason").asText()).contains(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "CoarseSteps, 430, 560",
    "AlreadyFiring, 83, 97",
    "MissesIncidents, 50, 600",
    "OneUnlisted, 130, 900",
    "Control, 130, 900"
  })
  void aThresholdIsClearOfBothTheNoiseAndTheIncidents(String name, double noise, double incident) {
    JsonNode rule = rule(name);
    double room = Math.min(incident - noise, noise) / 10;

    assertThat(Double.parseDouble(rule.at("/advice/expr").asText().replaceFirst("\\w+ > ", "")))
        .isBetween(noise + room, incident - room);
    assertThat(rule.at("/advice/for")).isEqualTo(rule.get("for"));
    assertThat(rule.at("/history/heldOut").asBoolean()).isTrue();
  }

  @Test
  void noiseWithAPatternGetsAnotherForm() {
    assertThat(rule("OneLabel").at("/advice/expr").asText())
        .isEqualTo("press_step_seconds{step!=\"archive\"} > 2");
    assertThat(rule("EveryNight").has("advice")).isFalse();
    assertThat(rule("EveryNight").at("/history/additionalRule/expr").asText())
        .matches("press_sales_per_minute < 0\\.\\d+ \\* press_sales_per_minute offset 1d");
    assertThat(rule("EveryNight").at("/history/additionalRule/caveats").toString())
        .contains("goes quiet at most 1d into an outage");
  }

  @Test
  void aPossibleCoincidenceIsAskedAboutAndNotRemoved() {
    assertThat(rule("Coincidence").has("advice")).isFalse();
    assertThat(report.at("/history/questions").valueStream())
        .filteredOn(each -> each.get("alert").asText().equals("Coincidence"))
        .map(each -> each.get("description").asText())
        .singleElement()
        .asString()
        .endsWith("during the incident of 2024-06-07 14:00");
  }

  @Test
  void anUnlistedOutageIsProposedAsAnIncident() {
    assertThat(report.at("/history/probableIncidents").findValuesAsText("line"))
        .containsExactly("2024-06-05T02:00Z..2024-06-05T02:45Z  # seen by OneUnlisted");
  }

  @Test
  void withoutAnIncidentTheUserChoosesAmongSettings() {
    JsonNode rule = rule("NoIncident");

    assertThat(rule.has("advice")).isFalse();
    assertThat(
            rule.at("/history/options")
                .valueStream()
                .map(each -> each.at("/whole/falsePages").asInt()))
        .containsExactly(24, 0, 0);
  }

  @Test
  void theChartAgreesWithTheRuleEngine() {
    assertThat(report.findValues("charts").stream().filter(each -> !each.isEmpty())).hasSize(9);
    for (JsonNode rule : report.get("rules")) {
      JsonNode chart = rule.at("/history/charts/0");
      if (!chart.isMissingNode()) {
        JsonNode outcome = currentOutcome(chart);
        assertThat(outcome.get("falsePages")).isEqualTo(rule.at("/history/whole/falsePages"));
        assertThat(outcome.get("caught")).hasSize(rule.at("/history/whole/caught").asInt());
      }
    }
  }

  @Test
  void aRuleThatCatchesItsIncidentsMeetsTheGate() throws IOException {
    TuneCase.Printed printed = waiting(600).require("recall>=0.9,false-pages<=1/week").print();

    assertThat(printed.isMet()).isTrue();
    assertThat(printed.text()).contains("2 of 2 incidents after 2m, no false notification");
  }

  @Test
  void adviceFromHistoryClaimsNoSimulation() throws IOException {
    TuneCase.Printed printed = waiting(190).require("recall>=0.9").print();

    assertThat(printed.isMet()).isFalse();
    assertThat(printed.text())
        .contains("in the later period: 1 of 1 incident", "missed the incident of 2024-06-04 14:00")
        .doesNotContain("seed", "assumed", "not tested");
  }

  @Test
  void aWarningDoesNotCountAsAPage() throws IOException {
    files.write("warning.yml", files.read("history-good.yml").replace("critical", "warning"));

    JsonNode result =
        files
            .tune("warning.yml")
            .history(queue(600), PressHistory.INCIDENTS)
            .require("recall>=1,page-recall>=1")
            .json();

    assertThat(result.get("required").findValuesAsText("status")).containsExactly("met", "not-met");
  }

  @Test
  void recallIsNotTestedWithoutAnIncident() throws IOException {
    JsonNode result =
        files.tune("history-good.yml").history(queue(50), List.of()).require("recall>=1").json();

    assertThat(result.get("required").findValuesAsText("status")).containsExactly("not-tested");
  }

  @Test
  void theGateIsNotFlatteredByTimeWithoutData() throws IOException {
    PressHistory late =
        new PressHistory()
            .with("up", m -> 1)
            .with(
                "press_waiting_sheets",
                m ->
                    m < 4 * PressHistory.DAY
                        ? Double.NaN
                        : PressHistory.isIncident(m) ? 600 : 2 * PressHistory.blips(m));

    JsonNode result =
        files
            .tune("history-good.yml")
            .history(late, PressHistory.INCIDENTS)
            .require("recall>=1,false-pages<=20/week")
            .json();

    assertThat(result.get("required").findValuesAsText("status"))
        .containsExactly("not-met", "not-met");
  }

  @Test
  void earlierRulesAreJudgedOnTheSameHistory() throws IOException {
    files.write("old.yml", files.read("history-good.yml").replace("200", "1000"));

    JsonNode difference = waiting(600).against("old.yml").json().at("/against/differences/0");

    assertThat(difference.get("direction").asText()).isEqualTo("better");
    assertThat(difference.get("before").asText()).isEqualTo("missed");
  }

  @Test
  void tiersKeepTheirOrder() throws IOException {
    files.rules(
        "tiers.yml",
        "alert: Q, expr: press_q > 80, labels: {severity: warning}",
        "alert: Q, expr: press_q > 100, labels: {severity: critical}");
    PressHistory history =
        new PressHistory()
            .with("press_q", m -> PressHistory.isIncident(m) ? 900 : PressHistory.blips(m));

    JsonNode result = files.tune("tiers.yml").history(history, PressHistory.INCIDENTS).json();

    assertThat(
            result.findValues("advice").stream()
                .map(each -> Double.valueOf(each.get("expr").asText().replace("press_q > ", ""))))
        .hasSize(2)
        .isSorted()
        .doesNotHaveDuplicates();
    for (JsonNode rule : result.get("rules")) {
      JsonNode chart = rule.at("/history/charts/0");
      assertThat(chart.get("expressions").get(chart.at("/recommended/threshold").asInt()))
          .isEqualTo(rule.at("/advice/expr"));
    }
  }

  @Test
  void aReportHasOneRateOfFalsePages() {
    for (String name : List.of("AlreadyFiring", "OneUnlisted", "OneLabel", "EveryNight")) {
      assertThat(rule(name).at("/score/falseAlarmsPerWeek/value"))
          .as(name)
          .isEqualTo(rule(name).at("/history/whole/falsePagesPerWeek"));
    }
    assertThat(report.at("/history/paged/falsePagesPerWeek"))
        .isInstanceOf(NumericNode.class)
        .isEqualTo(report.at("/paged/falseAlarmsPerWeek/value"))
        .isEqualTo(report.at("/all/falseAlarmsPerWeek/value"));
  }

  @Test
  void theChartShowsTheExactResultOfAForBetweenItsSteps() throws IOException {
    files.rules("short.yml", "alert: Q, expr: press_q > 100, for: 3m15s");
    JsonNode history =
        files
            .tune("short.yml")
            .history(new PressHistory().with("press_q", PressHistory::blips), List.of())
            .json()
            .at("/rules/0/history");

    assertThat(currentOutcome(history.at("/charts/0")).get("falsePages").asInt()).isEqualTo(24);
  }

  private static JsonNode currentOutcome(JsonNode chart) {
    JsonNode byDuration = chart.get("outcomeOf").get(chart.at("/current/threshold").asInt());
    return chart.get("outcomes").get(byDuration.get(chart.at("/current/duration").asInt()).asInt());
  }

  private static TuneCase waiting(double inIncidents) {
    return files.tune("history-good.yml").history(queue(inIncidents), PressHistory.INCIDENTS);
  }

  private static PressHistory queue(double inIncidents) {
    return new PressHistory()
        .with("press_waiting_sheets", m -> PressHistory.isIncident(m) ? inIncidents : 40 + m % 11);
  }
}
